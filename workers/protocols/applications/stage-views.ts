import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: {
    'multi-primary': { kind: 'table', id: 'versions' },
    bittorrent: { kind: 'chart', id: 'progress' },
    fleet: { kind: 'chart', id: 'alarms' },
  },
  named: {
    'application-layers': { kind: 'network' },
  },
};
