/** The few numbers that stand beside a run's name. */
import type { Measures } from '../../../workers/service/contract.ts';
import type { Chart } from '../../../workers/core/model/presentation/chart.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';

/** The chart that counts the last seconds only: of all, what is set while it plays would hardly be seen. */
function lately(measures: Measures | null): Extract<Chart, { readonly kind: 'percentiles' }> | null {
  for (const chart of measures?.charts ?? []) {
    if (chart.kind === 'percentiles' && chart.seconds !== undefined) return chart;
  }
  return null;
}

/** The latency that so many per cent of the answers of late did not exceed; null where there are none. */
export function percentileOf(measures: Measures | null, percent: number): Nanoseconds | null {
  return lately(measures)?.points.find((point) => point.percent === percent)?.value ?? null;
}

/** How far "of late" reaches back (s); null before anything was measured. */
export function windowOf(measures: Measures | null): number | null {
  return lately(measures)?.seconds ?? null;
}

/** How many per cent of what has come to an end of late failed; 0 where nothing has ended. */
export function failedPercent(measures: Measures | null): number {
  const metric = lately(measures)?.failed;
  return (metric !== undefined && measures?.metrics[metric]) || 0;
}

/** The protocol's own count beside the latencies; null while it is 0. */
export function countOf(measures: Measures | null): { readonly metric: string; readonly value: number } | null {
  const metric = lately(measures)?.beside;
  const value = metric === undefined ? null : measures?.metrics[metric];
  return metric !== undefined && value ? { metric, value } : null;
}
