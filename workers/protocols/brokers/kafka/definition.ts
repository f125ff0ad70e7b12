import { defineEntry } from '../../../core/model/protocol.ts';
import { accounting } from '../delivery/accounting.ts';
import { handledRate } from '../delivery/throughput.ts';
import { kafkaUnsimulated } from '../unsimulated.ts';
import { kafkaBytes } from './bytes.ts';
import { kafkaBugs } from './bugs.ts';
import { assignedPartitions, kafkaLag, leaderless, logEnds, underReplicated } from './charts.ts';
import { consumerLag, kafkaInvariants, lagOfGroup } from './checks.ts';
import { kafkaHoldings } from './holdings.ts';
import { kafkaPresenter } from './panels.ts';
import { partitionRows } from './partitions.ts';
import { kafka } from './protocol.ts';
import { kafkaRequests, kafkaSettings } from './settings.ts';
import { surpriseMetrics, surpriseWarnings } from './surprises.ts';
import { kafkaWarnings } from './warnings/warnings.ts';
import { overRaft, overTcp } from '../../shared/layers/lower-layers.ts';
import { kafkaResult } from './result.ts';
import { kafkaConditions } from './conditions.ts';

const accounts = accounting(kafkaHoldings);

export const kafkaDefinition = defineEntry({
  protocol: kafka,
  bytes: kafkaBytes,
  presenter: kafkaPresenter,
  settings: kafkaSettings,
  unsimulated: kafkaUnsimulated,
  requests: kafkaRequests,
  warnings: kafkaWarnings,
  invariants: [...kafkaInvariants, accounts.invariant],
  metrics: [...accounts.metrics, consumerLag, ...surpriseMetrics],
  charts: [
    leaderless,
    kafkaLag,
    handledRate,
    accounts.deliveries,
    accounts.warnings,
    ...surpriseWarnings,
    underReplicated,
    accounts.messages,
    assignedPartitions,
    logEnds,
    partitionRows,
  ],
  headline: accounts.headline,
  keyMetric: 'consumerLag',
  backlog: lagOfGroup,
  result: kafkaResult,
  bugs: kafkaBugs,
  // By Kafka's defaults a new group waits 3 s, and then skips what was published in the meantime.
  shortDefaults: { 'auto.offset.reset': 'earliest', 'group.initial.rebalance.delay.ms': 100 },
  lowerLayers: ({ brokers, controllers }, nodes) => {
    const voters = controllers.length > 0 ? controllers : brokers;
    const learners = brokers.filter((broker) => !voters.includes(broker));
    return [overTcp(nodes, 'kafka'), overRaft('kafka', voters, learners)];
  },
  conditions: kafkaConditions,
  limit: { nodes: 200 },
});
