/**
 * The charts of load balancing, in display order. With autoscaling, the chart of the pool's size comes before that of
 * the servers' shares.
 */
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { flowCharts } from './charts/flow.ts';
import { latencyChart } from './charts/latency.ts';
import { poolCharts } from './charts/pool.ts';
import { overloadWarnings, sharesChart, waitingChart } from './charts/servers.ts';
import { turns } from './charts/turns.ts';

export const balanceCharts: readonly ChartFold[] = [
  waitingChart,
  latencyChart,
  poolCharts,
  sharesChart,
  flowCharts,
  overloadWarnings,
  turns,
];
