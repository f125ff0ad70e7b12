import { defineEntry } from '../../../core/model/protocol.ts';
import { consulBytes } from './bytes.ts';
import { answerChart, lockChart } from './charts.ts';
import { consulBugs, consulInvariants, consulMetrics } from './checks.ts';
import { consulHeadline } from './headline.ts';
import { consulPresenter } from './panels.ts';
import { consul } from './protocol.ts';
import { registryRows } from './registry.ts';
import { consulRequests, consulSettings, consulUnsimulated } from './settings.ts';
import { consulWarnings } from './warnings.ts';
import { overRaft } from '../../shared/layers/lower-layers.ts';
import { consulResult } from './result.ts';

export const consulDefinition = defineEntry({
  protocol: consul,
  bytes: consulBytes,
  presenter: consulPresenter,
  settings: consulSettings,
  unsimulated: consulUnsimulated,
  warnings: consulWarnings,
  requests: consulRequests,
  invariants: consulInvariants,
  metrics: consulMetrics,
  charts: [answerChart, lockChart, registryRows],
  headline: consulHeadline,
  keyMetric: 'refusedWithoutLeader',
  result: consulResult,
  bugs: consulBugs,
  lowerLayers: ({ servers }, nodes) => [
    { protocol: 'gossip', nodes, config: { above: 'consul' } },
    overRaft(
      'consul',
      servers.filter((server) => nodes.includes(server)),
    ),
  ],
  limit: { nodes: 500 },
});
