/** Numbers with units, as people write them: `80ms`, `1%`, `10Mbit/s`, `200/s`, `64kB`. */
import type { Range } from './setting.ts';
import { writeDuration } from './time.ts';

type Units = readonly (readonly [names: string, size: number])[];

const times = (second: number): Units => [
  ['h', 3600 * second],
  ['min', 60 * second],
  ['s', second],
  ['ms', second / 1e3],
  ['us µs μs', second / 1e6],
  ['ns', second / 1e9],
];

/** The units of each quantity: their spellings, and the factor that converts them to the number stored in a setting. */
const units = {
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
  bandwidth: [
    ['Gbit/s Gb/s Gbps', 1e9],
    ['Mbit/s Mb/s Mbps', 1e6],
    ['kbit/s kb/s kbps Kbps', 1e3],
    ['bit/s b/s bps', 1],
    ['GB/s', 8e9],
    ['MB/s', 8e6],
    ['kB/s', 8e3],
  ],
  bytes: [
    ['GB', 1e9],
    ['MB', 1e6],
    ['kB KB', 1e3],
    ['GiB', 1024 * 1024 * 1024],
    ['MiB', 1024 * 1024],
    ['KiB', 1024],
    ['B', 1],
  ],
} as const satisfies { readonly [quantity: string]: Units };

export type Quantity = keyof typeof units;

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

/** Parses a number with a unit, such as `10Mbit/s`; null if the text is not a number with a unit of this quantity. */
export function readQuantity(text: string, quantity: Quantity): number | null {
  const [, digits, unit = ''] = /^([+-]?(?:\d+\.?\d*|\.\d+))\s*(\S+)$/.exec(text.trim()) ?? [];
  const size = units[quantity].find(([names]) => names.split(' ').includes(unit))?.[1];
  if (digits === undefined || size === undefined) return null;
  const value = Number(digits) * size;
  // Rounding removes the floating-point error, so that 7% is exactly 0.07.
  return (quantity === 'duration' ? Math.round(value) : Number(value.toPrecision(15))) + 0;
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
