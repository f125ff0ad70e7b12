import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { raft: { kind: 'logs' } },
  named: {
    'raft-leader-crash': { kind: 'logs', mark: 'x ← 7' },
  },
};
