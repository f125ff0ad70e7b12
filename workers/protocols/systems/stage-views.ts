import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { service: { kind: 'waterfall' } },
  named: {
    'system-checkout': { kind: 'chart', id: 'queues' },
    'system-cache-stampede': { kind: 'chart', id: 'calls', nodes: ['db'] },
    'system-metastable': { kind: 'chart', id: 'queues' },
    'system-retry-amplification': { kind: 'chart', id: 'calls', mark: 'db' },
    'system-chain-or-queue': { kind: 'waterfall', id: 'failed' },
    'system-late-autoscaler': { kind: 'chart', id: 'utilisation' },
    'system-scale-out': { kind: 'chart', id: 'outcomes' },
    'system-grpc-one-pod': { kind: 'waterfall', id: 'slowest' },
    'system-connection-pool': { kind: 'waterfall', id: 'slowest' },
    'system-dual-write': { kind: 'network' },
    'system-saga': { kind: 'network' },
    'system-raft-regions': { kind: 'network' },
  },
};
