import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { maelstrom: { kind: 'sequence' } },
  named: {
    'maelstrom-tree': { kind: 'network' },
  },
};
