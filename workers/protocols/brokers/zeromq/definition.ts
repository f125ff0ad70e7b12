import { defineEntry } from '../../../core/model/protocol.ts';
import { handledRate, publishedRate } from '../delivery/throughput.ts';
import { zeromqUnsimulated } from './unsimulated.ts';
import { zeromqBytes } from './bytes.ts';
import { zeromqAccounting, zeromqBugs, zeromqInvariants, zeromqMetrics } from './checks.ts';
import { zeromqPresenter } from './panels.ts';
import { zeromq } from './protocol.ts';
import { zeromqQueues } from './queues.ts';
import { zeromqRequests, zeromqSettings } from './settings.ts';
import { zeromqWarnings } from './warnings.ts';
import { overTcp } from '../../shared/layers/lower-layers.ts';

export const zeromqDefinition = defineEntry({
  protocol: zeromq,
  bytes: zeromqBytes,
  presenter: zeromqPresenter,
  settings: zeromqSettings,
  unsimulated: zeromqUnsimulated,
  requests: zeromqRequests,
  invariants: zeromqInvariants,
  metrics: zeromqMetrics,
  charts: [
    zeromqAccounting.deliveries,
    zeromqAccounting.warnings,
    publishedRate,
    handledRate,
    zeromqAccounting.messages,
    zeromqQueues,
  ],
  headline: zeromqAccounting.headline,
  keyMetric: 'messagesUnderWay',
  bugs: zeromqBugs,
  warnings: zeromqWarnings,
  lowerLayers: (_config, nodes) => [overTcp(nodes, 'zeromq')],
  limit: { nodes: 200 },
});
