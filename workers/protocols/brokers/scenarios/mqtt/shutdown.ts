import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { mqttScenario, quality } from './build.ts';

/** The broker is stopped once and crashes once, while it keeps messages for a subscriber. */
export const mqttShutdown = mqttScenario({
  id: 'broker-mqtt-shutdown',
  text: {
    en: {
      title: 'MQTT persistence: a stop saves messages, a crash loses them',
      watch:
        'The archive is away from 1 s to 12 s, and the broker keeps the meter’s readings for it. Stopped at 4 s, the broker saves them and has them again after its restart. The crash at 8 s loses all that it has confirmed since: mosquitto otherwise saves only every 30 minutes.',
      try: 'Set the time between saves to 1 s. How many readings are still lost?',
    },
    zh: {
      title: 'MQTT 持久化：正常停止不丢消息，崩溃会丢',
      watch:
        '归档服务 archive 在 1 s 时离开，到 12 s 才回来，broker 替它保存电表的读数。4 s 时 broker 正常停止，先存盘，重启后读数都在。8 s 时的崩溃却丢掉了此后确认过的所有读数：mosquitto 平时每 30 分钟才存一次盘。',
      try: '把自动保存间隔设为 1 s。还会丢几条读数？',
    },
  },
  suggestion: { set: { autosave_interval: SECOND }, expect: ['messagesLost < 0.5 * before'] },
  producers: ['meter'],
  consumers: ['archive'],
  config: {
    publishRate: 2,
    messages: 20,
    publishFrom: 250 * MILLISECOND,
    messageKeys: ['readings'],
    subscriptions: ['readings'],
    qos: 1,
    subscriptionQos: 1,
    clean: false,
    persistence: true,
    keepalive: 10 * SECOND,
  },
  parameters: ['autosave_interval', 'persistence', quality],
  horizon: 45 * SECOND,
  interventions: [
    happens('away', SECOND, { kind: 'stop', node: 'archive' }),
    happens('stop', 4 * SECOND, { kind: 'stop', node: 'broker' }),
    happens('start', 4.5 * SECOND, { kind: 'restart', node: 'broker' }),
    happens('crash', 8 * SECOND, { kind: 'crash', node: 'broker' }),
    happens('restart', 8.5 * SECOND, { kind: 'restart', node: 'broker' }),
    happens('back', 12 * SECOND, { kind: 'restart', node: 'archive' }),
  ],
  opening: { time: 3.5 * SECOND, speed: 0.5 },
});
