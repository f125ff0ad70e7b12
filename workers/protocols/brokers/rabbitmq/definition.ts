import { defineProtocol } from '../../../core/model/protocol.ts';
import { deliveries } from '../delivery/deliveries.ts';
import { handledRate, publishedRate } from '../delivery/throughput.ts';
import { rabbitmqUnsimulated } from '../unsimulated.ts';
import { rabbitmqBytes } from './bytes.ts';
import { rabbitmqBugs, rabbitmqInvariants, rabbitmqMetrics } from './checks.ts';
import { rabbitmqView } from './panels.ts';
import { rabbitmq } from './protocol.ts';
import { rabbitmqRequests, rabbitmqSettings } from './settings.ts';

export const rabbitmqDefinition = defineProtocol({
  protocol: rabbitmq,
  bytes: rabbitmqBytes,
  view: rabbitmqView,
  settings: rabbitmqSettings,
  unsimulated: rabbitmqUnsimulated,
  requests: rabbitmqRequests,
  invariants: rabbitmqInvariants,
  metrics: rabbitmqMetrics,
  charts: [deliveries, publishedRate, handledRate],
  bugs: rabbitmqBugs,
  limit: { nodes: 500 },
});
