/** The reader of typed numbers, for fields, files and flags alike: `80ms`, `1,5 s`, `１０％`, `10kbit`, `5MB/s`. */

/** Spellings of a unit, of which the first is written, and its size in the number that a setting stores. */
export type Units = readonly (readonly [names: string, size: number])[];

export const times = (second: number): Units => [
  ['h', 3600 * second],
  ['min', 60 * second],
  ['s', second],
  ['ms', second / 1e3],
  ['us µs μs', second / 1e6],
  ['ns', second / 1e9],
];

const prefixes = [
  [['G', 'g'], 1e9],
  [['M', 'm'], 1e6],
  [['k', 'K'], 1e3],
  [[''], 1],
] as const;

/** A prefix may have either case, since nobody means millibits. The case of `b` and `B` tells bits from bytes. */
const withPrefixes = (names: readonly string[], size: number): Units =>
  prefixes.map(([letters, factor]) => [
    letters.flatMap((letter) => names.map((name) => letter + name)).join(' '),
    factor * size,
  ]);

const byteUnits = withPrefixes(['B'], 1);

export const units = {
  duration: times(1e9),
  milliseconds: times(1e3),
  share: [['%', 0.01]],
  drift: [
    ['ppm', 1],
    ['%', 10_000],
  ],
  rate: [
    ['/s', 1],
    ['/ms', 1000],
    ['/min', 1 / 60],
    ['/h', 1 / 3600],
  ],
  bandwidth: [...withPrefixes(['bit/s', 'Bit/s', 'b/s', 'bps', 'bit', 'Bit'], 1), ...withPrefixes(['B/s', 'Bps'], 8)],
  // `64kb` is left out: as many people mean bytes by it as bits.
  bytes: [
    ...byteUnits.slice(0, -1),
    ['GiB', 1024 * 1024 * 1024],
    ['MiB', 1024 * 1024],
    ['KiB', 1024],
    ...byteUnits.slice(-1),
    ...withPrefixes(['bit', 'Bit'], 1 / 8),
  ],
} as const satisfies { readonly [quantity: string]: Units };

export type Quantity = keyof typeof units;

/** The units that have no fractions. */
const WHOLE_UNIT = /^(ns|B|ppm|b\/s|bps|bit|bit\/s)$/;
/** One and a half in Berlin, and fifteen hundred in London. */
const AMBIGUOUS = /^[+-]?[1-9]\d{0,2},\d{3}$/;

/** Full-width signs in ASCII. Unicode's own normal form would also make 102 of `10²`. */
function withPlainSigns(text: string): string {
  return text
    .replace(/[！-～]/g, (sign) => String.fromCharCode(sign.charCodeAt(0) - 0xfee0))
    .replaceAll('。', '.')
    .replaceAll('−', '-')
    .trim();
}

/** The number as it is written, and what follows it. */
export function splitUnit(text: string): readonly [digits: string, unit: string] {
  const [, digits = '', unit = ''] = /^([+-]?[\d.,]*(?:[eE][+-]?\d+)?)\s*(.*)$/s.exec(withPlainSigns(text)) ?? [];
  return [digits, unit];
}

function readDigits(digits: string, isWhole: boolean): number | null {
  if (AMBIGUOUS.test(digits) && !isWhole) return null;
  const isGrouped = /^[+-]?[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/.test(digits);
  const plain = isGrouped ? digits.replaceAll(',', '') : digits.replace(/(\d),(\d)/, '$1.$2');
  // Adding 0 turns −0 into 0.
  return /\d/.test(plain) && Number.isFinite(Number(plain)) ? Number(plain) + 0 : null;
}

/**
 * A number without a unit; null for any other text.
 * @param isWhole whether a fraction cannot be meant, so that `1,500` has one reading
 */
export function readBareNumber(text: string, isWhole = false): number | null {
  const [digits, unit] = splitUnit(text);
  return unit === '' ? readDigits(digits, isWhole) : null;
}

/** A whole number from 0 on, without a unit; null for any other text. */
export function readCount(text: string): number | null {
  const count = readBareNumber(text, true);
  return count !== null && Number.isSafeInteger(count) && count >= 0 ? count : null;
}

/** A number with one of these units, times the unit's size; null for any other text. */
export function readWithUnit(text: string, known: Units): number | null {
  const [digits, unit] = splitUnit(text);
  const size = known.find(([names]) => names.split(' ').includes(unit))?.[1];
  const number = readDigits(digits, WHOLE_UNIT.test(unit));
  return number === null || size === undefined ? null : number * size;
}

/** A number with a unit of this quantity, such as `10Mbit/s`; null for any other text. */
export function readQuantity(text: string, quantity: Quantity): number | null {
  const value = readWithUnit(text, units[quantity]);
  if (value === null) return null;
  // Rounding removes the floating-point error, so that 7% is exactly 0.07.
  return (quantity === 'duration' ? Math.round(value) : Number(value.toPrecision(15))) + 0;
}

/** As `readQuantity`, but 0 needs no unit. */
export const readQuantityOrZero = (text: string, quantity: Quantity): number | null =>
  readBareNumber(text) === 0 ? 0 : readQuantity(text, quantity);

/** In `0,5, 1` a comma may be a decimal one, or separate two items. */
const mixesCommas = (plain: string): boolean => /\d,\d/.test(plain) && /,\s/.test(plain);

/** Whether a text was refused because its comma can be read in two ways. */
export const hasAmbiguousComma = (text: string): boolean =>
  AMBIGUOUS.test(splitUnit(text)[0]) || mixesCommas(withPlainSigns(text));

/**
 * The items of a typed list of numbers. Commas separate them, unless semicolons do: `0,5; 1`. A list that can be read
 * in two ways stays one item, which is no number.
 */
export function splitNumbers(text: string, isWhole = false): readonly string[] {
  const plain = withPlainSigns(text).replaceAll('、', ';');
  // In `1,5s` the unit is that of one number.
  const isOneItem = !isWhole && (mixesCommas(plain) || /^\s*\d+,\d+\s*[^\d\s,.]+\s*$/.test(plain));
  const items = plain.includes(';') ? plain.split(';') : isOneItem ? [plain] : plain.split(',');
  return items.map((item) => item.trim());
}
