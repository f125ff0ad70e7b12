/** The figures of a comparison in words that need no translation. */
import { formatFigure } from '../../../core/model/presentation/answer.ts';
import type { Difference } from './comparison.ts';

const isShare = (metric: string): boolean => /(reliability|badShare)$/.test(metric);

/** Two decimals would show 99.999% as 100%, which says that nothing failed. */
function formatReliability(share: number): string {
  const rest = Math.min(share, 1 - share);
  const decimals = rest > 0 && rest < 0.01 ? Math.ceil(-Math.log10(rest)) - 1 : 1;
  return `${Number((100 * share).toFixed(decimals))}%`;
}

export function formatMean(metric: string, value: number | null): string {
  if (value === null) return '–';
  return isShare(metric) ? formatReliability(value) : formatFigure(metric, value);
}

/** The difference and the two ends of its interval, each with its sign. */
export function formatDifference(metric: string, { difference, low, high }: Difference) {
  const signed = (value: number | null): string => {
    const size = Math.abs(value ?? 0);
    // With few seeds, an interval may exceed the valid range of a share.
    const amount = isShare(metric)
      ? `${Number((100 * Math.min(1, size)).toPrecision(2))}%`
      : formatFigure(metric, size);
    return `${value !== null && value < 0 ? '−' : '+'}${amount}`;
  };
  return { difference: signed(difference), low: signed(low), high: signed(high) };
}
