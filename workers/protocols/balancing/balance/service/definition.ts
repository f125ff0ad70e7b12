import { defineProtocol } from '../../../../core/model/protocol.ts';
import { serviceBytes } from './bytes.ts';
import { serviceBugs, serviceHeadline, serviceInvariants, serviceMetrics } from './checks.ts';
import { loadCharts } from './load-charts.ts';
import { serviceView } from './panels.ts';
import { partLoads } from './parts.ts';
import { service } from './protocol.ts';
import { rateCharts } from './rate-charts.ts';
import { serviceRequests, serviceSettings } from './settings.ts';
import { waterfallChart } from './waterfall.ts';

export const serviceDefinition = defineProtocol({
  protocol: service,
  view: serviceView,
  settings: serviceSettings,
  requests: serviceRequests,
  invariants: serviceInvariants,
  metrics: serviceMetrics,
  charts: [loadCharts, rateCharts, waterfallChart],
  bytes: serviceBytes,
  headline: serviceHeadline,
  keyMetric: 'bottleneckPercent',
  parts: partLoads,
  bugs: serviceBugs,
  limit: { nodes: 500 },
});
