import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { own: { kind: 'sequence' } },
  named: {
    'algorithm-flooding': { kind: 'network' },
    'algorithm-echo': { kind: 'network' },
    'algorithm-crdt-set': { kind: 'network' },
    'algorithm-crdt-counter': { kind: 'sequence' },
    'algorithm-chord': { kind: 'network' },
  },
};
