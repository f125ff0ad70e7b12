import { defineEntry } from '../../../core/model/protocol.ts';
import { findConflicts } from '../../shared/scenarios/conflicts.ts';
import { timingConflicts } from '../../shared/scenarios/election-timing.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { measureLog } from '../../shared/folds/log-headline.ts';
import { multiPaxosBytes } from './bytes.ts';
import { multiPaxosBugs } from './bugs.ts';
import { multiPaxosCharts, multiPaxosElection } from './charts.ts';
import { multiPaxosInvariants, multiPaxosMetrics } from './checks.ts';
import { multiPaxosPresenter } from './panels.ts';
import { multiPaxos } from './protocol.ts';
import { multiPaxosPlacement } from './placement.ts';
import { multiPaxosRequests, multiPaxosSettings } from './settings.ts';
import { majorityOfServers } from '../../shared/folds/conditions.ts';

export const multiPaxosDefinition = defineEntry({
  protocol: multiPaxos,
  presenter: multiPaxosPresenter,
  settings: multiPaxosSettings,
  requests: multiPaxosRequests,
  invariants: multiPaxosInvariants,
  metrics: multiPaxosMetrics,
  charts: multiPaxosCharts,
  bytes: multiPaxosBytes,
  ...measureLog({
    protocol: 'multi-paxos',
    words: multiPaxosElection,
    refuses: ['multi-paxos.propose-refused'],
    lastIndex: (worldView, leader) => stateOf(multiPaxos, worldView, leader)?.lastSlot ?? 0,
  }),
  keyMetric: 'longestSilenceMs',
  bugs: multiPaxosBugs,
  placements: [multiPaxosPlacement],
  warnings: (scenario) =>
    findConflicts(scenario, 'multi-paxos', multiPaxosSettings, (config, conflicts) => [
      timingConflicts(scenario, config, conflicts),
    ]),
  conditions: majorityOfServers('multi-paxos'),
  limit: { nodes: 100 },
});
