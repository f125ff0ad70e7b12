import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { leadershipCharts, type Election } from '../../shared/charts/leadership.ts';

export const multiPaxosElection: Election = {
  name: 'multi-paxos.leadership',
  stands: ['multi-paxos.campaign'],
  leads: 'multi-paxos.leader',
  term: 'ballot',
  leaves: ['multi-paxos.step-down'],
  proposes: 'multi-paxos.propose',
  applies: 'multi-paxos.apply',
  index: 'slot',
  // A new leader has an open slot decided with the same command in a ballot of its own.
  tells: 'command',
};

export const multiPaxosCharts: readonly ChartFold[] = [leadershipCharts(multiPaxosElection)];
