import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { leadershipCharts, type Election } from '../../shared/charts/leadership.ts';

export const viewstampedElection: Election = {
  stands: ['viewstamped.view-change'],
  leads: 'viewstamped.leader',
  term: 'view',
  leaves: ['viewstamped.join', 'viewstamped.follow', 'viewstamped.learn'],
  proposes: 'viewstamped.prepare',
  applies: 'viewstamped.apply',
  index: 'op',
  tells: 'view',
};

export const viewstampedCharts: readonly ChartFold[] = [leadershipCharts(viewstampedElection)];
