/** What a setting measures, and how its value is typed and written: `80ms`, `1%`, `10Mbit/s`, `200/s`, `64kB`. */
import { readBareNumber, readQuantity, splitNumbers, units, type Quantity, type Units } from './quantity.ts';
import type { Range } from './setting.ts';
import { writeDuration } from './time.ts';

/** Patterns that infer what a setting measures from its name. */
const named: readonly (readonly [RegExp, Quantity])[] = [
  [/\.ms$|(^|\.)(heartbeat-interval|election-timeout)$/, 'milliseconds'],
  [/^drift$/, 'drift'],
  [/(^|\.)bandwidth$/, 'bandwidth'],
  [/(^|\.)rate(Limit)?$|[a-z]Rate$/, 'rate'],
  [/bytes$|(^|\.)(receiveBuffer|SNDBUF|batch\.size|max\.request\.size|max_message_size)$/i, 'bytes'],
];

/** What a setting measures, such as a duration or a bandwidth; null if it is a unitless number, or not a number. */
export function quantityOf({ type, maximum = Infinity, unit }: Range, name: string): Quantity | null {
  if (type === 'duration') return 'duration';
  if (type !== 'integer' && type !== 'number') return null;
  if (unit !== undefined) return unit;
  if (type === 'number' && maximum <= 1) return 'share';
  return named.find(([pattern]) => pattern.test(name))?.[1] ?? null;
}

/** A setting that is typed: a scenario's parameter has the units of the setting that it sets. */
export type TypedRange = Range & { readonly name?: string; readonly sets?: readonly { readonly config: string }[] };

export const quantityOfParameter = (parameter: TypedRange): Quantity | null =>
  quantityOf(parameter, parameter.sets?.[0]?.config ?? parameter.name ?? '');

export const isNumeric = ({ type }: Range): boolean => type === 'integer' || type === 'number' || type === 'duration';

/** A setting's number, with one of its units or bare; null for any other text. A bare duration is in nanoseconds. */
export function readSettingNumber(range: TypedRange, text: string): number | null {
  const quantity = quantityOfParameter(range);
  return readBareNumber(text, range.type === 'integer') ?? (quantity && readQuantity(text, quantity));
}

/** The items of a setting's typed list. */
export function splitList(range: Range, text: string): readonly string[] {
  return isNumeric(range) ? splitNumbers(text, range.type === 'integer') : text.split(',').map((item) => item.trim());
}

function formatWithUnit(value: number, quantity: Quantity): string {
  if (quantity === 'duration') return value < 0 ? `-${writeDuration(-value)}` : writeDuration(value);
  const all: Units = units[quantity];
  const [names, size] = (all.length > 4 && all.find(([, each]) => value % each === 0 && value >= each)) || all[0]!;
  return `${Number((value / size).toPrecision(15))}${names.split(' ')[0]}`;
}

/** Formats a number with its unit. Returns the bare number if the formatted text would not parse back exactly. */
export function writeQuantity(value: number, quantity: Quantity): string | number {
  if (quantity === 'milliseconds' || (quantity === 'bytes' && value < 1000)) return value;
  if (value <= 0 && quantity !== 'duration') return value;
  const text = formatWithUnit(value, quantity);
  if (readQuantity(text, quantity) === value) return text;
  return quantity === 'duration' ? `${value}ns` : value;
}

/**
 * The units used on chart axes and in tables, largest first. Only units in which round numbers stay round are listed.
 */
const usualUnits: { readonly [quantity in Quantity]: readonly string[] } = {
  duration: ['s', 'ms', 'us', 'ns'],
  milliseconds: ['ms'],
  share: ['%'],
  drift: ['ppm'],
  rate: ['/s'],
  bandwidth: ['Gbit/s', 'Mbit/s', 'kbit/s', 'bit/s'],
  bytes: ['B'],
};

/** The display unit for values up to `largest`: its symbol, and the number to divide the values by. */
export function unitFor(quantity: Quantity, largest: number): readonly [symbol: string, size: number] {
  const sized = usualUnits[quantity].map((symbol) => [symbol, readQuantity(`1${symbol}`, quantity)!] as const);
  return sized.find(([, size]) => size <= largest) ?? sized.at(-1)!;
}
