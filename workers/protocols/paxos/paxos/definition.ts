import { defineEntry } from '../../../core/model/protocol.ts';
import { paxosBytes } from './bytes.ts';
import { paxosBugs } from './bugs.ts';
import { stairsChart } from './charts.ts';
import { paxosInvariants, paxosMetrics } from './checks.ts';
import { paxosPresenter } from './panels.ts';
import { paxosHeadline } from './headline.ts';
import { majorities } from './majorities.ts';
import { paxos } from './protocol.ts';
import { paxosPlacement } from './placement.ts';
import { paxosRequests, paxosSettings } from './settings.ts';
import { paxosWarnings } from './warnings.ts';
import { paxosSteps } from './steps.ts';
import { paxosResult } from './result.ts';
import { paxosConditions } from './conditions.ts';

export const paxosDefinition = defineEntry({
  protocol: paxos,
  presenter: paxosPresenter,
  settings: paxosSettings,
  requests: paxosRequests,
  invariants: paxosInvariants,
  metrics: paxosMetrics,
  charts: [stairsChart, majorities],
  bytes: paxosBytes,
  headline: paxosHeadline,
  keyMetric: 'ballots',
  resultMetrics: () => ['firstChosenMs', 'paxosMessages'],
  result: paxosResult,
  bugs: paxosBugs,
  warnings: paxosWarnings,
  placements: [paxosPlacement],
  steps: paxosSteps,
  conditions: paxosConditions,
  limit: { nodes: 200 },
});
