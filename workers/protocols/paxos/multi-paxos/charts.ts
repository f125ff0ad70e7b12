import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { leadershipCharts, type Election } from '../../shared/charts/leadership.ts';

export const multiPaxosElection: Election = {
  stands: ['multi-paxos.campaign'],
  leads: 'multi-paxos.leader',
  term: 'ballot',
  leaves: ['multi-paxos.step-down', 'multi-paxos.promise', 'multi-paxos.follow'],
  proposes: 'multi-paxos.propose',
  applies: 'multi-paxos.apply',
  index: 'slot',
  // Entries are compared by command, because a new leader proposes an open slot's command again in its own ballot.
  tells: 'command',
};

export const multiPaxosCharts: readonly ChartFold[] = [leadershipCharts(multiPaxosElection)];
