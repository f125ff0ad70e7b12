import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { commit: { kind: 'sequence' } },
  named: {},
};
