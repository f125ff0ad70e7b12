/**
 * A date with a time of day (ISO 8601, RFC 3339), also as logs and spreadsheets write it: a space for the T, a comma
 * before the fraction, no zone.
 */
const instant = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?\d*)?\s*(Z|[+-]\d\d(?::?\d\d)?)?$/i;

/** A date with the day first, as in much of Europe. The dots distinguish it from the ambiguous form with slashes. */
const withPoints = /^(\d{1,2})\.(\d{1,2})\.(\d{4})(?=[T ])/;

/** With the year first, slashes and dots are unambiguous. Spreadsheets leave out leading zeros. */
const yearFirst = /^(\d{4})[-/.年](\d{1,2})[-/.月](\d{1,2})(?:T|日? +|日)(\d{1,2})(?=:)/;

const padded = (digits: string): string => digits.padStart(2, '0');

/** @returns nanoseconds since 1970, without a zone as if it were UTC; null where the text is no instant */
export function instantOf(text: string): bigint | null {
  const match = instant.exec(
    text
      .trim()
      .replace(withPoints, '$3-$2-$1')
      .replace(
        yearFirst,
        (_, year: string, month: string, day: string, hour: string) =>
          `${year}-${padded(month)}-${padded(day)}T${padded(hour)}`,
      ),
  );
  if (!match) return null;
  const [, date, minutes, seconds = '00', fraction = '', zone = 'Z'] = match;
  const offset = /^[+-]/.test(zone) ? `${zone.slice(0, 3)}:${zone.slice(3).replace(':', '') || '00'}` : 'Z';
  const milliseconds = Date.parse(`${date}T${minutes}:${seconds}${offset}`);
  return Number.isNaN(milliseconds) ? null : BigInt(milliseconds) * 1_000_000n + BigInt(fraction.padEnd(9, '0'));
}
