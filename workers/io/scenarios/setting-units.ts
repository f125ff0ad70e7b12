/** The units in which the number of a setting is typed and shown: `50%`, `200/s`, `10Mbit/s`, `80ms`. */
import { LINKS } from '../../core/model/parameter.ts';
import type { Parameter } from '../../core/model/scenario.ts';
import { MICROSECOND, MILLISECOND, SECOND } from '../../core/model/time.ts';
import { loadParameter } from './general-settings.ts';
import { quantityOf, readQuantity } from '../../core/model/units.ts';

/** A unit's symbol, and what one of it is in the setting's own number. */
export type Unit = readonly [symbol: string, size: number];

const shares: readonly Unit[] = [['%', 0.01]];
const rates: readonly Unit[] = [
  ['/s', 1],
  ['/min', 1 / 60],
];
const bandwidths: readonly Unit[] = [
  ['Gbit/s', 1e9],
  ['Mbit/s', 1e6],
  ['kbit/s', 1e3],
  ['bit/s', 1],
];
const durations: readonly Unit[] = [
  ['s', SECOND],
  ['ms', MILLISECOND],
  ['us', MICROSECOND],
  ['ns', 1],
];

/** The largest first. A setting that counts in per cent has none: its `20` must not be mistaken for `20%` = 0.2. */
export function unitsOf(parameter: Parameter): readonly Unit[] {
  const { type, maximum, name, sets } = parameter;
  if (type === 'duration') return durations;
  if (type !== 'number' && type !== 'integer') return [];
  if (parameter === loadParameter || parameter.unit === 'share' || (type === 'number' && maximum === 1)) return shares;
  if (sets.some(({ protocol, config }) => protocol === LINKS && config === 'bandwidth')) return bandwidths;
  return /(^|\.)rate(Limit)?$/.test(name) ? rates : [];
}

/** Without the noise of binary fractions: 0.1 + 0.2 is 0.3. */
export function tidy(value: number): number {
  return Number(value.toPrecision(14));
}

/** A number, bare or with one of the setting's units; null for any other text. */
export function readNumber(parameter: Parameter, text: string): number | null {
  const [, digits, symbol] = /^([+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?)\s*(.*)$/.exec(text) ?? [];
  if (digits === undefined) return null;
  if (symbol === '') return Number(digits) + 0; // −0 is no value of ours
  const unit = unitsOf(parameter).find(([known]) => known === symbol);
  if (unit) return tidy(Number(digits) * unit[1]) + 0;
  const quantity = quantityOf(parameter, parameter.name);
  return quantity && readQuantity(text, quantity);
}

/** The one unit in which all these numbers read well. */
export function commonUnit(parameter: Parameter, values: readonly number[]): Unit {
  const units = unitsOf(parameter);
  if (units === rates) return rates[0]!;
  const largest = Math.max(...values);
  return units.find(([, size]) => size <= largest) ?? units.at(-1) ?? ['', 1];
}
