import { defineEntry } from '../../../core/model/protocol.ts';
import { commitBytes } from './bytes.ts';
import { commitBugs } from './bugs.ts';
import { blockingChart, phaseChart } from './charts.ts';
import { commitInvariants, commitMetrics } from './checks.ts';
import { commitPresenter } from './panels.ts';
import { commitHeadline } from './headline.ts';
import { commit } from './protocol.ts';
import { commitPlacement } from './placement.ts';
import { commitRequests, commitSettings } from './settings.ts';
import { commitResult } from './result.ts';

export const commitDefinition = defineEntry({
  protocol: commit,
  presenter: commitPresenter,
  settings: commitSettings,
  requests: commitRequests,
  invariants: commitInvariants,
  metrics: commitMetrics,
  charts: [phaseChart, blockingChart],
  bytes: commitBytes,
  headline: commitHeadline,
  keyMetric: 'decisionMs',
  resultMetrics: () => ['decisionMs', 'commitMessages'],
  result: commitResult,
  bugs: commitBugs,
  placements: [commitPlacement],
  limit: { nodes: 100 },
});
