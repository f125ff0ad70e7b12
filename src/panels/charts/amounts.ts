import type { ChartUnit, TrackFigure } from '../../../workers/core/model/presentation/chart.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import {
  formatBandwidth,
  formatBytes,
  formatCount,
  formatInstant,
  formatNumber,
  timeUnitOf,
  timeUnits,
} from '../../base/i18n/format.ts';
import { formatShare } from '../../../workers/core/util/share.ts';

// Numbers and units are written the same way in both languages.

/** A number and its unit apart, so that they can be drawn in two sizes. */
export type Amount = { readonly number: string; readonly unit: string };

export const writeAmount = ({ number, unit }: Amount): string => `${number} ${unit}`.trim();

/**
 * Formats a duration with exactly three significant digits (percentiles are accurate to 1 %). Trailing zeros stay, so
 * that a changing number keeps its width.
 */
export function latency(time: Nanoseconds): Amount {
  // A value that would round to 1000 ms is shown as 1.00 s.
  const [unit, size] = timeUnits.find(([, candidate]) => time >= candidate * 0.9995) ?? timeUnits.at(-1)!;
  // From 1,000 s on, three digits would be written with an exponent.
  const digits = (time / size).toPrecision(3);
  return { number: digits.includes('e') ? formatCount(Number(digits)) : digits, unit };
}

/** Bits per second to three digits, in the unit that gives the shortest number. */
export function bandwidth(bitsPerSecond: number): Amount {
  const [number = '', unit = ''] = formatBandwidth(Number(bitsPerSecond.toPrecision(3))).split(/\s/);
  return { number, unit };
}

/** Formats a tick of a time axis that ends at `end`. All ticks use one unit, including 0. */
export function formatTick(time: Nanoseconds, end: Nanoseconds): string {
  const [unit, size] = timeUnitOf(end);
  return `${formatNumber(time / size)} ${unit}`;
}

/** The time under the playhead, in the unit of the ticks beside it: `249.5 ms`. */
export function formatNow(time: Nanoseconds, end: Nanoseconds): string {
  const [unit, size] = timeUnitOf(end);
  return unit === 's' ? formatInstant(time) : `${(time / size).toFixed(1)} ${unit}`;
}

/** A value of a chart in its unit: `40`, `1.27 s`, `35.2/s`, `25%`. */
export function formatAmount(value: number, unit: ChartUnit): string {
  switch (unit) {
    case 'time':
      return value === 0 ? '0' : writeAmount(latency(value));
    case 'rate':
      return `${formatNumber(value, 3)}/s`;
    case 'part':
      return formatShare(value);
    case 'count':
      return Number.isInteger(value) ? formatCount(value) : formatNumber(value, 3);
  }
}

export function formatFigure({ value, unit }: Omit<TrackFigure, 'name'>): string {
  return unit === 'bits' ? formatBandwidth(value) : unit === 'bytes' ? formatBytes(value) : formatAmount(value, unit);
}
