import { defineEntry } from '../../../core/model/protocol.ts';
import { callsHeadline } from './headline.ts';
import { callsBytes } from './bytes.ts';
import { callsCharts } from './charts.ts';
import { callsBugs, callsInvariants, callsMetrics } from './checks.ts';
import { callsPresenter } from './panels.ts';
import { calls } from './protocol.ts';
import { callsSettings } from './settings.ts';
import { metricResult } from '../../shared/results.ts';

export const callsDefinition = defineEntry({
  protocol: calls,
  presenter: callsPresenter,
  bytes: callsBytes,
  settings: callsSettings,
  invariants: callsInvariants,
  metrics: callsMetrics,
  charts: callsCharts,
  headline: callsHeadline,
  keyMetric: 'handlersInVain',
  result: metricResult('handlersInVain'),
  bugs: callsBugs,
  limit: { nodes: 1_000 },
});
