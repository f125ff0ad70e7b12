import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { mqttScenario, quality } from './build.ts';

/** A subscriber crashes in the middle of its work, and comes back. */
export const session = mqttScenario({
  id: 'broker-session',
  text: {
    en: {
      title: 'MQTT: a subscriber resumes its session',
      watch:
        'The printer crashes at 3 s with a label that it has not acknowledged, and starts again at 6 s. The broker has kept its session, so it sends that label again, and then those that were published meanwhile.',
      try: 'Run it with a clean session, then with QoS 0. Which labels are missing each time?',
    },
    zh: {
      title: 'MQTT：订阅者恢复会话',
      watch:
        '打印机在 3 s 时崩溃，此时还有一张标签没有确认，6 s 时重新启动。它的会话一直留在 broker 上，所以 broker 先重发这张标签，再发这期间新发布的。',
      try: '先开启“清除会话”运行，再用 QoS 0 运行。每次各缺了哪些标签？',
    },
  },
  suggestion: { set: { clean: true }, expect: ['messagesHandled < before'] },
  producers: ['shop'],
  consumers: ['printer'],
  config: {
    publishRate: 5,
    messages: 40,
    messageKeys: ['labels'],
    subscriptions: ['labels'],
    handling: [190 * MILLISECOND],
    qos: 1,
    subscriptionQos: 1,
    clean: false,
    keepalive: 10 * SECOND,
  },
  parameters: [quality, 'clean', 'store', 'acknowledges', 'handling', 'max_queued_messages'],
  horizon: 40 * SECOND,
  overdueAfter: 2 * SECOND,
  interventions: [
    happens('crash', 3 * SECOND, { kind: 'crash', node: 'printer' }),
    happens('restart', 6 * SECOND, { kind: 'restart', node: 'printer' }),
  ],
  opening: { time: 2.7 * SECOND, speed: 0.1 },
});
