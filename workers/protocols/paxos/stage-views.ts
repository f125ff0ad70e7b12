import type { FamilyViews } from '../../core/model/presentation/stage-view.ts';

export const stageViews: FamilyViews = {
  defaults: { paxos: { kind: 'sequence' }, 'multi-paxos': { kind: 'logs' }, viewstamped: { kind: 'logs' } },
  named: {
    'paxos-round': { kind: 'sequence', mark: 'tea' },
    'paxos-majority': { kind: 'majorities', alone: true },
    'paxos-memory': { kind: 'sequence', mark: 'tea' },
    'paxos-learner': { kind: 'sequence', mark: 'tea' },
    'paxos-gap': { kind: 'logs', mark: 1 },
    'paxos-multi': { kind: 'sequence' },
    'paxos-amnesia': { kind: 'sequence' },
    'paxos-view-change': { kind: 'sequence', nodes: ['S1', 'S2', 'S3', 'S4', 'S5'] },
    'paxos-beside-raft': { kind: 'timeline', id: 'leader' },
  },
};
