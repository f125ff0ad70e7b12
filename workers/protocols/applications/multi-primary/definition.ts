import { defineEntry } from '../../../core/model/protocol.ts';
import { multiPrimaryHeadline } from './headline.ts';
import { multiPrimaryBytes } from './bytes.ts';
import { divergenceChart } from './charts.ts';
import { multiPrimaryBugs, multiPrimaryInvariants, multiPrimaryMetrics } from './checks.ts';
import { multiPrimaryPresenter } from './panels.ts';
import { multiPrimary } from './protocol.ts';
import { multiPrimarySettings } from './settings.ts';
import { multiPrimaryResult } from './result.ts';

export const multiPrimaryDefinition = defineEntry({
  protocol: multiPrimary,
  presenter: multiPrimaryPresenter,
  settings: multiPrimarySettings,
  requests: { write: {} },
  invariants: multiPrimaryInvariants,
  metrics: multiPrimaryMetrics,
  charts: [divergenceChart],
  headline: multiPrimaryHeadline,
  keyMetric: 'conflicts',
  result: multiPrimaryResult,
  bugs: multiPrimaryBugs,
  bytes: multiPrimaryBytes,
  limit: { nodes: 50 },
});
