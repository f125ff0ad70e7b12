import { defineEntry } from '../../../core/model/protocol.ts';
import { serviceBytes } from './bytes.ts';
import { serviceBugs, serviceInvariants, serviceMetrics } from './measuring/checks.ts';
import { hasNodeWithWorkers, serviceHeadline } from './measuring/headline.ts';
import { loadCharts, loadPanels } from './load/charts.ts';
import { servicePresenter } from './panels.ts';
import { systemLoad } from './load/system-load.ts';
import { service } from './protocol.ts';
import { rateCharts } from './measuring/rate-charts.ts';
import { serviceRequests, serviceSettings } from './settings.ts';
import { serviceTrials } from './trials/trials.ts';
import { serviceWarnings } from './warnings.ts';
import { serviceResult } from './measuring/result.ts';
import { serviceConditions } from './conditions.ts';

export const serviceDefinition = defineEntry({
  protocol: service,
  presenter: servicePresenter,
  settings: serviceSettings,
  requests: serviceRequests,
  invariants: serviceInvariants,
  metrics: serviceMetrics,
  charts: [loadCharts, rateCharts, loadPanels],
  bytes: serviceBytes,
  headline: serviceHeadline,
  keyMetric: 'bottleneckPercent',
  hasKeyMetric: hasNodeWithWorkers,
  unlistedMetrics: ['bottleneckPercent', 'requestsDropped', 'requestsInSystem', 'requestsWaiting'],
  system: systemLoad,
  warnings: serviceWarnings,
  trials: serviceTrials,
  result: serviceResult,
  bugs: serviceBugs,
  conditions: serviceConditions,
  limit: { nodes: 500 },
});
