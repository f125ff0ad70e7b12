import type { Family } from '../../model/family.ts';
import { kafkaScenarios } from './scenarios/kafka.ts';
import { lastWill } from './scenarios/last-will.ts';
import { retained } from './scenarios/retained.ts';
import { sensors } from './scenarios/sensors.ts';
import { session } from './scenarios/session.ts';
import { sharedSubscription } from './scenarios/shared-subscription.ts';
import { brokerRestart } from './scenarios/restart.ts';
import { expiry } from './scenarios/expiry.ts';
import { fullQueue } from './scenarios/full.ts';
import { poison } from './scenarios/poison.ts';
import { prefetch } from './scenarios/prefetch.ts';
import { quorumQueue } from './scenarios/quorum.ts';
import { topicExchange } from './scenarios/topic.ts';
import { unroutable } from './scenarios/unroutable.ts';
import { zeromqScenarios } from './scenarios/zeromq.ts';
import { workQueue } from './scenarios/work-queue.ts';

export const family: Family = {
  id: 'broker',
  order: 6,
  name: { en: 'Message brokers', zh: '消息中间件' },
  question: { en: 'A consumer dies. Who gets its messages?', zh: '消费者崩溃后，它的消息由谁处理？' },
  scenarios: [
    workQueue,
    prefetch,
    poison,
    topicExchange,
    fullQueue,
    brokerRestart,
    quorumQueue,
    unroutable,
    expiry,
    ...kafkaScenarios,
    sensors,
    lastWill,
    retained,
    session,
    sharedSubscription,
    ...zeromqScenarios,
  ],
};
