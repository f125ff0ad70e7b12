/** Times and durations as people, logs and spreadsheets write them. */
import { TIME_MAX, type Nanoseconds } from '../../core/model/time.ts';
import { instantOf } from './instant.ts';

const SECOND = 1_000_000_000n;

const units = new Map(
  (
    [
      [1n, 'ns nsec nanosecond nanoseconds'],
      [1_000n, 'us µs μs usec microsecond microseconds'],
      [1_000_000n, 'ms msec millisecond milliseconds'],
      [SECOND, 's sec secs second seconds'],
      [60n * SECOND, 'min mins minute minutes'],
      [3600n * SECOND, 'h hr hour hours'],
    ] as const
  ).flatMap(([size, names]) => names.split(' ').map((name) => [name, size] as const)),
);

/** @returns the nanoseconds of a unit, or null where there is none of this name */
export function unitOf(name: string): bigint | null {
  return units.get(name.toLowerCase()) ?? null;
}

/** A time and its origin: the start of the run, midnight, or 1970. */
export type Spelled = { readonly from: 'start' | 'midnight' | '1970'; readonly at: bigint };

/** Whole nanoseconds of a decimal number, exactly: seconds since 1970 have more digits than a `number`. */
function scaled(decimal: string, unit: bigint): bigint {
  const [, whole = '', fraction = '', exponent] = /^(\d{0,30})\.?(\d{0,30})(e[+-]?\d{1,2})?$/i.exec(decimal) ?? [];
  if (exponent !== undefined) return BigInt(Math.round(Number(decimal) * Number(unit)));
  const scale = 10n ** BigInt(fraction.length);
  return (BigInt(whole + fraction) * unit * 2n + scale) / (scale * 2n);
}

/** From 1973 to 2286: in this range, a number is a date in only one unit. */
function isDate(at: bigint): boolean {
  return at >= 100_000_000n * SECOND && at < 10_000_000_000n * SECOND;
}

/**
 * Parses a time.
 * @param text with a decimal point, not a comma
 * @param unit of bare numbers; null: seconds, or for a Unix time the unit that gives a plausible date
 * @returns null if the text is not a time
 */
export function spelledTime(text: string, unit: bigint | null): Spelled | null {
  const [, decimal, name] = /^((?:\d{1,30}\.?\d{0,30}|\.\d{1,30})(?:e[+-]?\d{1,2})?)\s*([a-zµμ]*)$/iu.exec(text) ?? [];
  if (decimal !== undefined && name !== undefined) {
    const given = name === '' ? unit : unitOf(name);
    if (name !== '' && given === null) return null;
    const at = scaled(decimal, given ?? SECOND);
    if (at <= BigInt(TIME_MAX)) return { from: 'start', at };
    const date = (given === null ? [SECOND, 1_000_000n, 1_000n, 1n] : [given])
      .map((candidate) => scaled(decimal, candidate))
      .find(isDate);
    return date === undefined ? null : { from: '1970', at: date };
  }
  const [, hours, minutes, seconds] = /^(\d{1,3}):([0-5]\d):([0-5]\d(?:[.,]\d+)?)$/.exec(text) ?? [];
  if (hours !== undefined && minutes !== undefined && seconds !== undefined) {
    return {
      from: 'midnight',
      at: BigInt(Number(hours) * 3600 + Number(minutes) * 60) * SECOND + scaled(seconds.replace(',', '.'), SECOND),
    };
  }
  const instant = instantOf(text);
  return instant === null ? null : { from: '1970', at: instant };
}

/** Parses a duration, also as `1:02:03.5`. @returns null if the text is not one */
export function spelledDuration(text: string, unit: bigint | null): Nanoseconds | null {
  const spelled = spelledTime(text, unit);
  return spelled === null || spelled.from === '1970' ? null : Number(spelled.at);
}
