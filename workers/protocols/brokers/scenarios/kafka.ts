import type { Scenario } from '../../../core/model/scenario.ts';
import { compaction } from './kafka/compaction.ts';
import { deadConsumer } from './kafka/dead-consumer.ts';
import { deadLeader } from './kafka/dead-leader.ts';
import { exactlyOnce } from './kafka/exactly-once.ts';
import { lag } from './kafka/lag.ts';
import { partitions } from './kafka/partitions.ts';
import { rebalance } from './kafka/rebalance.ts';
import { replay } from './kafka/replay.ts';
import { sameJob } from './same-job.ts';
import { topics } from './kafka/topics.ts';
import { staticMembership } from './kafka/static-membership.ts';
import { consumerProtocol } from './kafka/consumer-protocol.ts';
import { controllers } from './kafka/controllers.ts';
import { pipeline } from './kafka/pipeline.ts';
import { rollingRestart } from './kafka/rolling-restart.ts';
import { unclean } from './kafka/unclean.ts';

export const kafkaScenarios: readonly Scenario[] = [
  partitions,
  deadConsumer,
  rebalance,
  lag,
  deadLeader,
  unclean,
  exactlyOnce,
  replay,
  compaction,
  topics,
  staticMembership,
  consumerProtocol,
  controllers,
  pipeline,
  rollingRestart,
  sameJob,
];
