import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { zookeeper: { kind: 'network' }, gossip: { kind: 'chart' }, consul: { kind: 'network' } },
  named: {
    'coordination-session': { kind: 'activity' },
    'coordination-fencing': { kind: 'activity', mark: 'A' },
    'coordination-zookeeper-stop': { kind: 'activity' },
    'coordination-old-read': { kind: 'chart', id: 'values' },
    'coordination-old-leader': { kind: 'chart', id: 'values' },
    'coordination-false-suspicion': { kind: 'timeline', id: 'patience' },
    'coordination-leave-or-die': { kind: 'table', id: 'members', nodes: ['m1'], mark: 'm6' },
    'coordination-gossip-chaos': { kind: 'table', id: 'members', nodes: ['m1', 'm6'] },
    'coordination-lock-delay': { kind: 'chart', id: 'holders' },
    'coordination-consul-leave': { kind: 'chart', id: 'holders' },
  },
};
