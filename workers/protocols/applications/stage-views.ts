import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: {
    replication: { kind: 'messages' },
    'multi-primary': { kind: 'table', id: 'versions' },
    bittorrent: { kind: 'network' },
    fleet: { kind: 'chart', id: 'alarms' },
  },
  named: {
    'application-layers': { kind: 'network' },
  },
};
