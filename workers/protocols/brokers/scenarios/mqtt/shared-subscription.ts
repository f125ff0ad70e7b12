import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { crashAndRestart } from '../../../shared/scenarios/builder.ts';
import { noted } from '../../../shared/scenarios/question.ts';
import { delayP99, handledBy, lost } from '../figures.ts';
import { keptSession, mqttScenario, quality } from './build.ts';

/** Workers share the messages of a topic, in turn: also with one that is away. */
export const sharedSubscription = mqttScenario({
  id: 'broker-shared-subscription',
  text: {
    en: {
      title: 'MQTT: three workers share a subscription',
      watch:
        'Jobs go to three workers in turn. w2 is down from 3 s to 12 s. Its session persists, so the broker keeps every third job for it.',
      try: 'Jobs wait for the crashed w2. With clean sessions, do the others take over?',
    },
    zh: {
      title: 'MQTT：三个消费者共享订阅',
      watch: '任务轮流发给三个消费者。w2 从 3 s 到 12 s 停机，但它的会话还在，所以每三个任务仍有一个留给它。',
      try: '任务在等已崩溃的 w2。改用清除会话，另外两个会接手吗？',
    },
  },
  suggestion: {
    label: { en: 'Use clean sessions', zh: '改用清除会话' },
    set: { clean: true },
    answer: {
      en: 'Yes. The broker forgets w2, and gives new jobs to the others. But what w2 had not acknowledged is lost.',
      zh: '会。broker 清除 w2 的会话，把新任务都交给另外两个。但 w2 还没确认的任务丢了。',
    },
    figures: [delayP99, lost, handledBy('w1')],
    expect: ['w1 > before', 'delayP99Ms < before', noted('broker.lose', { form: 'ended' })],
  },
  consumers: ['w1', 'w2', 'w3'],
  config: {
    publishRate: 6,
    messages: 60,
    messageKeys: ['jobs'],
    subscriptions: ['$share/workers/jobs'],
    handling: [400 * MILLISECOND],
    ...keptSession,
    keepalive: 10 * SECOND,
  },
  parameters: [quality, 'clean', 'publishRate', 'handling'],
  horizon: 40 * SECOND,
  interventions: crashAndRestart('w2', 3 * SECOND, 12 * SECOND),
  opening: { time: 2.5 * SECOND, speed: 0.2 },
});
