import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { balance: { kind: 'network' } },
  ofSettings: { balance: { weights: { kind: 'chart', id: 'shares' } } },
  named: {
    balance: { kind: 'chart', id: 'shares' },
    'balance-losing-a-server': { kind: 'ring', nodes: ['LB'], mark: 'user-14' },
    'balance-black-hole': { kind: 'chart', id: 'shares' },
    'balance-autoscaling': { kind: 'chart', id: 'pool' },
    'balance-health-flapping': { kind: 'chart', id: 'throughput', mark: 'dropped' },
    'balance-credits': { kind: 'turns', alone: true },
    'balance-herd': { kind: 'chart', id: 'waiting' },
    'balance-weighted': { kind: 'chart', id: 'waiting', mark: 'S1' },
    'balance-slow-start': { kind: 'chart', id: 'waiting', mark: 'S2' },
    'balance-retry-storm': { kind: 'chart', id: 'waiting' },
  },
};
