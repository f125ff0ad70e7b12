import { defineEntry } from '../../../core/model/protocol.ts';
import { balanceHeadline } from './checks/headline.ts';
import { balanceBytes } from './bytes.ts';
import { balanceCharts } from './charts.ts';
import { balanceBugs, balanceInvariants, balanceMetrics } from './checks.ts';
import { balanceAtLoad } from './load.ts';
import { balancePresenter } from './panels.ts';
import { balance } from './protocol.ts';
import { balancePlacement } from './placement.ts';
import { balanceRequests, balanceSettings } from './settings.ts';
import { balanceWarnings } from './warnings.ts';
import { departureWarnings } from './departures.ts';
import { balanceSteps } from './steps.ts';
import { balanceTrials } from './trials.ts';
import { balanceResult } from './result.ts';
import { balanceConditions } from './conditions.ts';

export const balanceDefinition = defineEntry({
  protocol: balance,
  presenter: balancePresenter,
  settings: balanceSettings,
  requests: balanceRequests,
  invariants: balanceInvariants,
  metrics: balanceMetrics,
  charts: balanceCharts,
  bytes: balanceBytes,
  headline: balanceHeadline,
  keyMetric: 'waitMeanMs',
  unlistedMetrics: [
    'throughputPerS',
    'requestsDropped',
    'requestsInSystem',
    'requestsInSystemMean',
    'requestsLostWithServer',
    'requestsWaiting',
    'latencyLatelyP50Ms',
    'latencyLatelyP99Ms',
    'failedLatelyPercent',
  ],
  atLoad: balanceAtLoad,
  trials: balanceTrials,
  result: balanceResult,
  bugs: balanceBugs,
  placements: [balancePlacement],
  warnings: (scenario) => [...balanceWarnings(scenario), ...departureWarnings(scenario, 'balance')],
  steps: balanceSteps,
  conditions: balanceConditions,
  limit: { nodes: 1_000 },
});
