/** The values at which a slider stops, and how they are written. Pure. */
import type { Slider } from '../../../workers/core/model/presentation/slider.ts';
import type { Quantity } from '../../../workers/core/model/quantity.ts';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import { quantityOfParameter } from '../../../workers/core/model/units.ts';
import type { Json } from '../../../workers/core/util/json.ts';
import { formatBandwidth, formatDuration, formatNumber, formatPercent } from '../../base/i18n/format.ts';

/** Every one has its double or nearly so, since "twice as much" is what people try. */
const ROUND = [1, 1.5, 2, 3, 4, 5, 6, 8];

/** Without the noise of binary fractions: 0.3 for 3 × 0.1. */
const tidy = (value: number): number => Number(value.toPrecision(12));

function listLogarithmic({ from, to, unit }: Slider): number[] {
  const size = unit?.size ?? 1;
  const [first, last] = [from, to].map((end) => Math.floor(Math.log10(end) - Math.log10(size))) as [number, number];
  const powers = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  return powers.flatMap((power) => ROUND.map((each) => tidy(each * 10 ** power * size)));
}

function listLinear({ from, to }: Slider, step: number): number[] {
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, at) => tidy((first + at) * step));
}

/**
 * A slider's stops in rising order: its ends, the round values between them, and the double and half of its default.
 * @param own the values that it has had without being moved, the scenario's first. They may lie beyond its ends
 */
export function listStops(slider: Slider, { type }: Pick<Parameter, 'type'>, own: readonly number[]): number[] {
  const { from, to, step } = slider;
  const multiples = own.slice(0, 1).flatMap((value) => [value / 2, value * 2]);
  const round = step === undefined ? [...listLogarithmic(slider), ...multiples] : listLinear(slider, step);
  const between = round.filter((value) => value > from && value < to && (type === 'number' || value % 1 === 0));
  return [...new Set([from, to, ...between, ...own])].sort((a, b) => a - b);
}

/** The number that a slider shows of a setting's value; null if there is none. The last item of a list repeats. */
export function readValue({ item = 0, choices }: Slider, value: Json): number | null {
  if (choices) return choices.findIndex((choice) => choice.value === value);
  const one = Array.isArray(value) ? (value[item] ?? value.at(-1)) : value;
  return typeof one === 'number' ? one : null;
}

/** A setting's value with the slider's number in it. */
export function writeValue({ item, choices }: Slider, before: Json, value: number): Json {
  if (choices) return choices[value]!.value;
  if (!Array.isArray(before)) return value;
  const length = Math.max(before.length, (item ?? 0) + 1);
  return Array.from({ length }, (_, at): Json => (at === (item ?? at) ? value : (before[at] ?? before.at(-1))));
}

const formats: { readonly [quantity in Quantity]: (value: number) => string } = {
  duration: formatDuration,
  milliseconds: (value) => formatDuration(value * 1e6),
  share: formatPercent,
  drift: (value) => `${formatNumber(value)} ppm`,
  rate: (value) => `${formatNumber(value)}/s`,
  bandwidth: formatBandwidth,
  // A formula divides by these, so 2,000 bytes are 2 kB.
  bytes: (value) => {
    const [unit, size] = value >= 1e6 ? ['MB', 1e6] : value >= 1e3 && value % 100 === 0 ? ['kB', 1e3] : ['B', 1];
    return `${formatNumber(value / size)} ${unit}`;
  },
};

export function formatValue(
  { unit, choices }: Slider,
  parameter: Parameter,
  value: number,
  language: 'en' | 'zh',
): string {
  if (choices) return choices[value]?.label[language] ?? '';
  if (unit) {
    const gap = /^[/%×]|^$/.test(unit[language]) ? '' : ' ';
    return formatNumber(tidy(value / (unit.size ?? 1))) + gap + unit[language];
  }
  const quantity = quantityOfParameter(parameter);
  return quantity ? formats[quantity](value) : formatNumber(value);
}
