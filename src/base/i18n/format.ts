import type { Nanoseconds } from '../../../workers/core/model/time.ts';

// Numbers and units are written the same way in both languages.

const grouped = new Intl.NumberFormat('en-US');

/** Steps and counts: `1,284`. */
export function formatCount(value: number): string {
  return grouped.format(value);
}

/** At most `digits` significant digits, no trailing zeros, never an exponent: `12.94`. */
export function formatNumber(value: number, digits = 4): string {
  if (Number.isInteger(value)) return grouped.format(value);
  const whole = Math.floor(Math.abs(value));
  const decimals =
    whole === 0
      ? Math.min(9, digits + Math.max(0, -Math.floor(Math.log10(Math.abs(value))) - 1))
      : digits - String(whole).length;
  return String(Number(value.toFixed(Math.max(0, decimals))));
}

type Unit = readonly [symbol: string, size: number];

export const timeUnits: readonly Unit[] = [
  ['s', 1_000_000_000],
  ['ms', 1_000_000],
  ['µs', 1_000],
  ['ns', 1],
];

export function timeUnitOf(time: Nanoseconds): Unit {
  return timeUnits.find(([, size]) => Math.abs(time) >= size) ?? ['ns', 1];
}

/** A duration in the most readable unit: `12.94 ms`; zero is `0`. */
export function formatDuration(time: Nanoseconds): string {
  if (time === 0) return '0';
  const [unit, size] = timeUnitOf(time);
  return `${formatNumber(time / size)} ${unit}`;
}

/** An instant of the run in seconds, fine enough to tell events apart: `10.0142 s`. */
export function formatInstant(time: Nanoseconds): string {
  return `${(time / 1_000_000_000).toFixed(4)} s`;
}

/** Exact for packet-sized values, otherwise rounded: `1,046 B`; `1.5 MB`. */
export function formatBytes(bytes: number): string {
  if (bytes < 10_000) return `${formatNumber(bytes)} B`;
  return bytes < 1_000_000 ? `${formatNumber(bytes / 1000)} kB` : `${formatNumber(bytes / 1_000_000)} MB`;
}

/** Bits per second. The caller must handle 0, which means unlimited. */
export function formatBandwidth(bandwidth: number): string {
  const [unit, size] =
    bandwidth >= 1e9
      ? (['Gb/s', 1e9] as const)
      : bandwidth >= 1e6
        ? (['Mb/s', 1e6] as const)
        : bandwidth >= 1e3
          ? (['kb/s', 1e3] as const)
          : (['b/s', 1] as const);
  return `${formatNumber(bandwidth / size)} ${unit}`;
}

/** A share in [0, 1] as `2.5%`. */
export function formatPercent(share: number): string {
  return `${formatNumber(share * 100)}%`;
}

/** Capitalises the first letter, as at the beginning of a sentence. */
export function capital(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** An instant to the millisecond, as on the clock: `4.52 s`. Rounded down, so that it never lies after the playhead. */
export function shortInstant(time: Nanoseconds): string {
  return `${formatNumber(Math.floor(time / 1_000_000) / 1000, 9)}\u00a0s`;
}

/** An instant beside durations: `249.5 ms`, and from 1 s on rounded down as outages are: `1.162 s`. */
export function formatMoment(time: Nanoseconds): string {
  return time < 1_000_000_000 ? formatDuration(time) : shortInstant(time);
}
