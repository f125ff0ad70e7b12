/**
 * Instants as network analysers write them: `Nov 14, 2023 22:13:20.000000000 UTC`. The core has no clock and no `Date`.
 */
import type { Kind } from './kind.ts';
import { longOf, type Long } from './numbers.ts';

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const DAY = 86_400n;
/** Days of 400 years, after which the calendar repeats. */
const ERA = 146_097n;
/** From 1 March of the year 0 to 1 January 1970. */
const EPOCH = 719_468n;
/** The last second of the year 9999. */
const LAST = 253_402_300_799n;

const two = (value: bigint): string => String(value).padStart(2, '0');

/** Years begin in March here, so that the leap day is the last one. */
export function dateText(seconds: bigint, nanoseconds = 0n): string {
  const days = seconds / DAY + EPOCH;
  const [era, ofEra] = [days / ERA, days % ERA];
  const year = (ofEra - ofEra / 1460n + ofEra / 36_524n - ofEra / (ERA - 1n)) / 365n;
  const ofYear = ofEra - (365n * year + year / 4n - year / 100n);
  const month = (5n * ofYear + 2n) / 153n;
  const day = ofYear - (153n * month + 2n) / 5n + 1n;
  const second = seconds % DAY;
  const calendarYear = year + era * 400n + (month >= 10n ? 1n : 0n);
  return `${months[Number((month + 2n) % 12n)]} ${String(day).padStart(2)}, ${calendarYear} ${two(second / 3600n)}:${two((second / 60n) % 60n)}:${two(second % 60n)}.${String(nanoseconds).padStart(9, '0')} UTC`;
}

/** Seconds and nanoseconds since 1970, or null where the text is no date. */
export function parseDate(text: string): readonly [seconds: bigint, nanoseconds: bigint] | null {
  const [, name = '', ...numbers] = /^(\w{3}) +(\d{1,2}), (\d{4}) (\d\d):(\d\d):(\d\d)\.(\d{9}) UTC$/.exec(text) ?? [];
  const month = months.indexOf(name);
  if (month < 0) return null;
  const [day = 0n, year = 0n, hour = 0n, minute = 0n, second = 0n, nanoseconds = 0n] = numbers.map(BigInt);
  const shifted = month < 2 ? year - 1n : year;
  const ofYear = (153n * BigInt((month + 10) % 12) + 2n) / 5n + day - 1n;
  const days = shifted * 365n + shifted / 4n - shifted / 100n + shifted / 400n + ofYear - EPOCH;
  return [days * DAY + hour * 3600n + minute * 60n + second, nanoseconds];
}

/** A number of seconds since 1970, shown as a date where it is one. */
export function instant(seconds: Kind<Long>): Kind<Long> {
  return {
    expected: 'Jan  1, 1970 00:00:00.000000000 UTC',
    read(input) {
      const value = BigInt(seconds.read(input));
      return value < 0n || value > LAST ? longOf(value) : dateText(value);
    },
    accept: (given) => (typeof given === 'string' && parseDate(given) ? given : seconds.accept(given)),
    write(output, value) {
      const date = typeof value === 'string' ? parseDate(value) : null;
      seconds.write(output, date === null ? value : longOf(date[0]));
    },
  };
}
