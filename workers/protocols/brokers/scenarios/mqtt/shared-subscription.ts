import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { mqttScenario, quality } from './build.ts';

/** Workers share the messages of a topic, in turn: also with one that is away. */
export const sharedSubscription = mqttScenario({
  id: 'broker-shared-subscription',
  text: {
    en: {
      title: 'MQTT: three workers share a subscription',
      watch:
        'Each job goes to one of three workers, in turn. w2 crashes at 3 s. Its session persists, so the broker keeps every third job for it, and gives none of these to the others.',
      try: 'Run it with clean sessions: now the others get all jobs, but those that w2 had not acknowledged are lost.',
    },
    zh: {
      title: 'MQTT：三个消费者共享订阅',
      watch:
        '任务轮流发给三个消费者中的一个。w2 在 3 s 时崩溃，但它的会话还在，所以每三个任务仍有一个留给它，不会转给另外两个。',
      try: '开启“清除会话”再运行：现在任务都归另外两个，但 w2 尚未确认的任务会丢失。',
    },
  },
  suggestion: { set: { clean: true }, expect: ['messagesLost >= 1', 'delayP99Ms < before'] },
  producers: ['shop'],
  consumers: ['w1', 'w2', 'w3'],
  config: {
    publishRate: 6,
    messages: 60,
    messageKeys: ['jobs'],
    subscriptions: ['$share/workers/jobs'],
    handling: [400 * MILLISECOND],
    qos: 1,
    subscriptionQos: 1,
    clean: false,
    keepalive: 10 * SECOND,
  },
  parameters: [quality, 'clean', 'publishRate', 'handling'],
  horizon: 40 * SECOND,
  interventions: [
    happens('crash', 3 * SECOND, { kind: 'crash', node: 'w2' }),
    happens('restart', 12 * SECOND, { kind: 'restart', node: 'w2' }),
  ],
  opening: { time: 2.5 * SECOND, speed: 0.2 },
});
