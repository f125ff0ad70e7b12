import { SECOND } from '../../../../core/model/time.ts';
import { happens, noted } from '../../../shared/scenarios/builder.ts';
import { mqttScenario } from './build.ts';

/** A machine loses its power, and the broker tells what it has left for that case. */
export const lastWill = mqttScenario({
  id: 'broker-last-will',
  text: {
    en: {
      title: 'MQTT: the last will reports a dead device',
      watch:
        'The pump loses power at 3 s and cannot close its connection. The broker waits for 1.5 times the keep-alive of 2 s after the pump’s last packet, and looks for silent clients only every 6 s. So it publishes the pump’s last will, “offline”, at 6 s.',
      try: 'Crash the fan. Then undo that, select it and choose “Disconnect gracefully” under “Request”: only one of these makes the broker publish the fan’s last will.',
    },
    zh: {
      title: 'MQTT：遗嘱消息报告设备掉线',
      watch:
        '水泵 pump 在 3 s 时断电，来不及关闭连接。保活时间是 2 s，broker 要从水泵的最后一个报文起等满它的 1.5 倍，而且每 6 s 才检查一次。所以到 6 s 时，它才发布水泵的遗嘱消息：offline。',
      try: '让 fan 崩溃。再撤销，选中它，改为请求它正常断开：只有其中一种情况会发布 fan 的遗嘱。',
    },
  },
  suggestion: { do: [{ kind: 'crash', node: 'fan' }], expect: [noted('mqtt.gone', {}, { from: 2 })] },
  producers: ['pump', 'fan'],
  consumers: ['screen'],
  config: {
    publishRate: 1,
    messageKeys: ['plant/%c'],
    subscriptions: ['#'],
    keepalive: 2 * SECOND,
    willTopic: 'status/%c',
    willRetain: true,
  },
  parameters: ['keepalive', 'publishRate', 'protocolVersion'],
  horizon: 30 * SECOND,
  interventions: [happens('power', 3 * SECOND, { kind: 'crash', node: 'pump', disk: 'synced' })],
  opening: { time: 2.8 * SECOND, speed: 1 },
});
