import { defineProtocol } from '../../../core/model/protocol.ts';
import { deliveries } from '../delivery/deliveries.ts';
import { handledRate } from '../delivery/throughput.ts';
import { kafkaUnsimulated } from '../unsimulated.ts';
import { kafkaBytes } from './bytes.ts';
import { kafkaBugs } from './bugs.ts';
import { kafkaLag, leaderless, underReplicated } from './charts.ts';
import { kafkaInvariants, kafkaMetrics } from './checks.ts';
import { kafkaView } from './panels.ts';
import { kafka } from './protocol.ts';
import { kafkaRequests, kafkaSettings } from './settings.ts';

export const kafkaDefinition = defineProtocol({
  protocol: kafka,
  bytes: kafkaBytes,
  view: kafkaView,
  settings: kafkaSettings,
  unsimulated: kafkaUnsimulated,
  requests: kafkaRequests,
  invariants: kafkaInvariants,
  metrics: kafkaMetrics,
  charts: [leaderless, kafkaLag, handledRate, deliveries, underReplicated],
  bugs: kafkaBugs,
  limit: { nodes: 200 },
});
