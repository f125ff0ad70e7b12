import { defineEntry } from '../../../core/model/protocol.ts';
import { tcpBytes } from './bytes.ts';
import { tcpCharts } from './charts.ts';
import { tcpMetrics } from './checks/metrics.ts';
import { tcpBugs, tcpInvariants } from './checks.ts';
import { tcpPresenter } from './panels.ts';
import { tcp } from './protocol.ts';
import { tcpRequests, tcpSettings } from './settings.ts';
import { tcpWarnings } from './checks/warnings.ts';
import { tcpSteps } from './steps.ts';
import { tcpResult } from './result.ts';

export const tcpDefinition = defineEntry({
  protocol: tcp,
  presenter: tcpPresenter,
  settings: tcpSettings,
  requests: tcpRequests,
  invariants: tcpInvariants,
  metrics: tcpMetrics,
  charts: tcpCharts,
  bytes: tcpBytes,
  keyMetric: 'throughputMbps',
  result: tcpResult,
  bugs: tcpBugs,
  warnings: tcpWarnings,
  steps: tcpSteps,
  limit: { nodes: 500 },
});
