import { defineProtocol } from '../../../core/model/protocol.ts';
import { deliveries } from '../delivery/deliveries.ts';
import { handledRate, publishedRate } from '../delivery/throughput.ts';
import { zeromqUnsimulated } from '../unsimulated.ts';
import { zeromqBytes } from './bytes.ts';
import { zeromqBugs, zeromqInvariants, zeromqMetrics } from './checks.ts';
import { zeromqView } from './panels.ts';
import { zeromq } from './protocol.ts';
import { zeromqRequests, zeromqSettings } from './settings.ts';

export const zeromqDefinition = defineProtocol({
  protocol: zeromq,
  bytes: zeromqBytes,
  view: zeromqView,
  settings: zeromqSettings,
  unsimulated: zeromqUnsimulated,
  requests: zeromqRequests,
  invariants: zeromqInvariants,
  metrics: zeromqMetrics,
  charts: [deliveries, publishedRate, handledRate],
  bugs: zeromqBugs,
  limit: { nodes: 200 },
});
