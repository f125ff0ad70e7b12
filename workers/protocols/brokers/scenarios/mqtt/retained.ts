import { SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { mqttScenario } from './build.ts';

/** Who comes late still learns how things are. */
export const retained = mqttScenario({
  id: 'broker-retained',
  text: {
    en: {
      title: 'MQTT: a late subscriber gets the retained message',
      watch:
        'The door reports its state every 4 s, and the broker retains the last report. The phone subscribes at 6 s, between two reports, and still learns the state at once.',
      try: 'Turn “retain messages” off and run it again: how long does the phone wait now?',
    },
    zh: {
      title: 'MQTT：晚来的订阅者收到保留消息',
      watch:
        '门每 4 s 报告一次状态，broker 保留最近的一次。手机到 6 s 才订阅，正好在两次报告之间，却立刻知道了当前状态。',
      try: '关掉“保留消息”再运行一次：手机现在要等多久？',
    },
  },
  suggestion: { set: { retain: false }, expect: [noted('mqtt.learn', {}, { to: 0 })] },
  producers: ['door'],
  consumers: ['panel', 'phone'],
  config: {
    publishRate: 0.25,
    retain: true,
    messageKeys: ['home/door'],
    subscriptions: ['home/#'],
    connectFrom: [0, 6 * SECOND],
  },
  parameters: ['retain', 'publishRate', { sets: [{ protocol: 'mqtt', config: 'connectFrom' }] }],
  horizon: 20 * SECOND,
  opening: { time: 5.95 * SECOND, speed: 0.01 },
});
