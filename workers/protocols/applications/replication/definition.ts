import { defineEntry } from '../../../core/model/protocol.ts';
import { replicationHeadline } from './headline.ts';
import { replicationBytes } from './bytes.ts';
import { lengthChart, logChart, readChart, writeChart } from './charts.ts';
import { replicationBugs, replicationInvariants, replicationMetrics } from './checks.ts';
import { replicationPresenter } from './panels.ts';
import { replication } from './protocol.ts';
import { replicationRequests, replicationSettings } from './settings.ts';
import { replicationResult } from './result.ts';
import { replicationMessages } from './messages.ts';
import { replicationConditions } from './conditions.ts';

export const replicationDefinition = defineEntry({
  protocol: replication,
  presenter: replicationPresenter,
  bytes: replicationBytes,
  settings: replicationSettings,
  requests: replicationRequests,
  invariants: replicationInvariants,
  metrics: replicationMetrics,
  charts: [lengthChart, readChart, writeChart, logChart, replicationMessages],
  headline: replicationHeadline,
  keyMetric: 'staleReads',
  hasKeyMetric: ({ processes }) =>
    processes.some(
      ({ protocol, config }) => protocol === replication.name && (config['readFrom'] ?? 'none') !== 'none',
    ),
  result: replicationResult,
  // The monitor stands for a replicated service, such as etcd, which no single failure takes down.
  trials: { isExempt: ({ monitor }, node) => node === monitor },
  bugs: replicationBugs,
  conditions: replicationConditions,
  limit: { nodes: 500 },
});
