import { defineProtocol } from '../../../core/model/protocol.ts';
import { viewstampedBugs } from './bugs.ts';
import { viewstampedBytes } from './bytes.ts';
import { viewstampedCharts } from './charts.ts';
import { viewstampedInvariants, viewstampedMetrics } from './checks.ts';
import { viewstampedView } from './panels.ts';
import { viewstamped } from './protocol.ts';
import { viewstampedPlacement } from './placement.ts';
import { viewstampedRequests, viewstampedSettings } from './settings.ts';

export const viewstampedDefinition = defineProtocol({
  protocol: viewstamped,
  view: viewstampedView,
  settings: viewstampedSettings,
  requests: viewstampedRequests,
  invariants: viewstampedInvariants,
  metrics: viewstampedMetrics,
  charts: viewstampedCharts,
  bytes: viewstampedBytes,
  bugs: viewstampedBugs,
  placements: [viewstampedPlacement],
  limit: { nodes: 100 },
});
