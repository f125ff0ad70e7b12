import { defineEntry } from '../../../core/model/protocol.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { measureLog } from '../../shared/folds/log-headline.ts';
import { raftBytes } from './bytes.ts';
import { raftCharts, raftElection } from './charts.ts';
import { raftBugs, raftInvariants, raftMetrics } from './checks.ts';
import { raftPresenter } from './panels.ts';
import { raft } from './protocol.ts';
import { raftPlacement } from './placement.ts';
import { raftRequests, raftSettings } from './settings.ts';
import { raftWarnings } from './warnings.ts';
import { raftSteps } from './steps.ts';
import { raftConditions } from './conditions.ts';

export const raftDefinition = defineEntry({
  protocol: raft,
  startsSlowly: true,
  presenter: raftPresenter,
  settings: raftSettings,
  requests: raftRequests,
  invariants: raftInvariants,
  metrics: raftMetrics,
  charts: raftCharts,
  bytes: raftBytes,
  ...measureLog({
    protocol: 'raft',
    words: raftElection,
    refuses: ['raft.propose-refused', 'raft.propose-refused-transfer'],
    forwards: ['raft.forward'],
    reads: { asked: 'raft.read-asked', answered: 'raft.read-value', failed: 'raft.read-failed' },
    hasRisingTerms: true,
    reconfigures: ['raft.configuration', 'raft.joint'],
    voters(worldView, leader) {
      const { voters, votersOld } = stateOf(raft, worldView, leader)!.configuration;
      return votersOld.length === 0 ? [voters] : [voters, votersOld];
    },
  }),
  keyMetric: 'leaderElections',
  idleMetrics: ['electionTimeMeanMs', 'entriesCommitted'],
  unlistedMetrics: ['commitsPerSecond'],
  bugs: raftBugs,
  placements: [raftPlacement],
  warnings: raftWarnings,
  unsimulated: ['snapshot-count', 'quota-backend-bytes', 'max-*', 'initial-*', 'auto-compaction-*'],
  steps: raftSteps,
  conditions: raftConditions,
  limit: { nodes: 100 },
});
