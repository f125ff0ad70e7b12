import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { raft: { kind: 'logs' } },
  named: {
    'raft-leader-crash': { kind: 'logs', mark: 'x ← 7' },
    'raft-figure-7': { kind: 'logs', id: 'terms' },
    'raft-figure-8': { kind: 'logs', mark: 2 },
    'raft-election': { kind: 'sequence' },
    'raft-split-vote': { kind: 'sequence' },
    'raft-disruptive': { kind: 'sequence' },
    'raft-prevote': { kind: 'sequence' },
    'raft-transfer': { kind: 'sequence' },
    'raft-small': { kind: 'sequence' },
    'raft-lease': { kind: 'sequence', nodes: ['C1', 'S1', 'S2', 'S3', 'C2'] },
    'raft-retry': { kind: 'sequence', nodes: ['C1', 'S1', 'S2', 'S3'] },
    'raft-lease-chaos': { kind: 'sequence', nodes: ['C1', 'S1', 'S2', 'S3', 'C2'] },
    'raft-backbone': { kind: 'network' },
  },
};
