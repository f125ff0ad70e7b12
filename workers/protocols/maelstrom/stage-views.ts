import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { maelstrom: { kind: 'sequence' } },
  named: {
    'maelstrom-lost-message': { kind: 'sequence', nodes: ['n0', 'n1', 'n2'] },
    'maelstrom-broadcast': { kind: 'sequence', nodes: ['n0', 'n1', 'n2', 'n3', 'n4'] },
    'maelstrom-tree': { kind: 'network' },
  },
};
