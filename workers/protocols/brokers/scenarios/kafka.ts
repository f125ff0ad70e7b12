import type { Scenario } from '../../../model/scenario.ts';
import { compaction } from './compaction.ts';
import { deadConsumer } from './dead-consumer.ts';
import { deadLeader } from './dead-leader.ts';
import { exactlyOnce } from './exactly-once.ts';
import { lag } from './lag.ts';
import { partitions } from './partitions.ts';
import { rebalance } from './rebalance.ts';
import { replay } from './replay.ts';
import { sameJob } from './same-job.ts';
import { unclean } from './unclean.ts';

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
  sameJob,
];
