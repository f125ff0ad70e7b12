import { readQuantity, splitUnit } from './quantity.ts';

/** Virtual time: a whole number of nanoseconds since the start of the run, below 2^53 (104 days). */
export type Nanoseconds = number;

export const MICROSECOND: Nanoseconds = 1_000;
export const MILLISECOND: Nanoseconds = 1_000_000;
export const SECOND: Nanoseconds = 1_000_000_000;
export const HOUR: Nanoseconds = 3600 * SECOND;
export const DAY: Nanoseconds = 86_400 * SECOND;

/** The last instant that a run may reach. */
export const TIME_MAX: Nanoseconds = Number.MAX_SAFE_INTEGER;

/**
 * Reads a duration such as `10s`, `1.5ms` or `250us` (a bare number is nanoseconds).
 * @returns whole nanoseconds, or null where the text is no duration or is out of range.
 */
export function parseDuration(text: string, maximum = TIME_MAX): Nanoseconds | null {
  const value = readQuantity(splitUnit(text)[1] === '' ? `${text}ns` : text, 'duration');
  return value !== null && value >= 0 && value <= maximum ? value : null;
}

/** Formats a duration so that `parseDuration` can read the text: `250ms`. */
export function writeDuration(value: Nanoseconds): string {
  for (const [unit, size] of [
    ['s', SECOND],
    ['ms', MILLISECOND],
    ['us', MICROSECOND],
  ] as const) {
    if (value >= size && Number.isInteger((value / size) * 1000)) return `${value / size}${unit}`;
  }
  return value === 0 ? '0s' : `${value}ns`;
}

/** Converts a duration to milliseconds for a caption, rounded to the nearest 1/`parts` ms (default: 0.1 ms). */
export function millisecondsOf(time: Nanoseconds, parts = 10): number {
  return Math.round((time * parts) / MILLISECOND) / parts;
}

/** An instant as the clock shows it. A length beside two such instants has to be their difference. */
export const onClock = (time: Nanoseconds): Nanoseconds => time - (time % MILLISECOND);

/** The time between two instants. From 100 ms on it is written without decimals, and so is read from the clock. */
export function timeBetween(from: Nanoseconds, to: Nanoseconds): Nanoseconds {
  return to - from < 100 * MILLISECOND ? to - from : onClock(to) - onClock(from);
}
