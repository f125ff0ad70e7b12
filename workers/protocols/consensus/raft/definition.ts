import { defineProtocol } from '../../../core/model/protocol.ts';
import { logHeadline } from '../../shared/folds/headline.ts';
import { raftBytes } from './bytes.ts';
import { raftCharts } from './charts.ts';
import { raftBugs, raftInvariants, raftMetrics } from './checks.ts';
import { raftView } from './panels.ts';
import { raft } from './protocol.ts';
import { raftPlacement } from './placement.ts';
import { raftRequests, raftSettings } from './settings.ts';

export const raftDefinition = defineProtocol({
  protocol: raft,
  view: raftView,
  settings: raftSettings,
  requests: raftRequests,
  invariants: raftInvariants,
  metrics: raftMetrics,
  charts: raftCharts,
  bytes: raftBytes,
  headline: logHeadline('raft', 'propose', ['index', 'term']),
  keyMetric: 'leaderElections',
  bugs: raftBugs,
  placements: [raftPlacement],
  limit: { nodes: 100 },
});
