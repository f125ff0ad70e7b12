import type { Family } from '../../core/model/presentation/family.ts';
import { topics, variants } from './topics.ts';
import { kafkaScenarios } from './scenarios/kafka.ts';
import { lastWill } from './scenarios/mqtt/last-will.ts';
import { mqttPipeline } from './scenarios/mqtt/pipeline.ts';
import { retained } from './scenarios/mqtt/retained.ts';
import { sensors } from './scenarios/mqtt/sensors.ts';
import { session } from './scenarios/mqtt/session.ts';
import { sharedSubscription } from './scenarios/mqtt/shared-subscription.ts';
import { mqttShutdown } from './scenarios/mqtt/shutdown.ts';
import { brokerRestart } from './scenarios/rabbitmq/restart.ts';
import { expiry } from './scenarios/rabbitmq/expiry.ts';
import { fullQueue } from './scenarios/rabbitmq/full.ts';
import { homeNode } from './scenarios/rabbitmq/home-node.ts';
import { memoryAlarm } from './scenarios/rabbitmq/memory-alarm.ts';
import { pipeline } from './scenarios/rabbitmq/pipeline.ts';
import { rollingRestart } from './scenarios/rabbitmq/rolling-restart.ts';
import { rpc } from './scenarios/rabbitmq/rpc.ts';
import { vhosts } from './scenarios/rabbitmq/vhosts.ts';
import { poison } from './scenarios/rabbitmq/poison.ts';
import { prefetch } from './scenarios/rabbitmq/prefetch.ts';
import { quorumQueue } from './scenarios/rabbitmq/quorum.ts';
import { topicExchange } from './scenarios/rabbitmq/topic.ts';
import { unroutable } from './scenarios/rabbitmq/unroutable.ts';
import { zeromqScenarios } from './scenarios/zeromq.ts';
import { workQueue } from './scenarios/rabbitmq/work-queue.ts';

export const family: Family = {
  id: 'broker',
  topics,
  variants,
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
    pipeline,
    rpc,
    homeNode,
    rollingRestart,
    vhosts,
    memoryAlarm,
    ...kafkaScenarios,
    sensors,
    lastWill,
    retained,
    session,
    sharedSubscription,
    mqttPipeline,
    mqttShutdown,
    ...zeromqScenarios,
  ],
};
