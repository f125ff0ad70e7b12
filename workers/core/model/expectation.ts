/**
 * An expectation is an assertion on a run's final metrics, such as `reliability >= 99.9%` or `buy.delayP99Ms < 300`.
 */
import { MILLISECOND, parseDuration } from './time.ts';
import { workStates } from './work/state.ts';
import { readBareNumber, readQuantity, splitUnit } from './quantity.ts';

const comparisons = {
  '<=': (value, bound) => value <= bound,
  '>=': (value, bound) => value >= bound,
  '==': (value, bound) => value === bound,
  '!=': (value, bound) => value !== bound,
  '<': (value, bound) => value < bound,
  '>': (value, bound) => value > bound,
  '=': (value, bound) => value === bound,
} as const satisfies { readonly [sign: string]: (value: number | string, bound: number | string) => boolean };

/**
 * A parsed assertion such as `buy.delayP99Ms < 300`. `name` is its whole left side: an optional `group` (`buy`) and the
 * metric (`figure`).
 */
export type Expectation = {
  readonly name: string;
  readonly group: string | null;
  readonly figure: string;
  readonly sign: keyof typeof comparisons;
  readonly bound: number | string;
};

/** An assertion on a metric, with its result. The assertion fails if the metric has no value. */
export type JudgedExpectation = {
  readonly text: string;
  readonly value: number | string | null;
  readonly met: boolean;
  /** For a share or a percentile: the requests or messages that `value` rests on, in so many seeds, and those needed. */
  readonly sample?: { readonly count: number; readonly needed: number; readonly seeds: number };
  /** Why the assertion is not met although `value` satisfies it: what was left unchecked, in English. */
  readonly incomplete?: string;
};

export const EXPECTATIONS_MAX = 100;
export const EXPECTATION_LENGTH_MAX = 160;

/** Parses the right side of an expectation: a number, a percentage, a duration, a rate or a state. */
function parseBound(text: string, figure: string): number | string | null {
  if (figure === 'state') return workStates.find((state) => state === text) ?? null;
  const [digits, unit] = splitUnit(text);
  if (digits.startsWith('-')) return null;
  if (unit === '' || (unit === '/s' && /PerS(econd)?$/.test(figure))) return readBareNumber(digits);
  if (figure.endsWith('Ms')) {
    const duration = parseDuration(text);
    return duration === null ? null : duration / MILLISECOND;
  }
  // "failed < 1%" would be a count below 0.01.
  if (/^(offered|done|late|failed|overdue|pending|outages)$/.test(figure)) return null;
  return unit === '%' && figure.endsWith('Percent') ? readBareNumber(digits) : readQuantity(text, 'share');
}

/** Parses an assertion such as `reliability >= 99.9%`; null if the text is not a valid assertion. */
export function parseExpectation(text: string): Expectation | null {
  const at = text.search(/[<>=]|!=/);
  if (at <= 0 || text.length > EXPECTATION_LENGTH_MAX) return null;
  const sign = (text[at + 1] === '=' ? text.slice(at, at + 2) : text[at]) as Expectation['sign'];
  const name = text.slice(0, at).trim();
  const dot = name.lastIndexOf('.');
  const figure = name.slice(dot + 1);
  const bound = parseBound(text.slice(at + sign.length).trim(), figure);
  if (bound === null || (typeof bound === 'string' && /[<>]/.test(sign))) return null;
  return { name, group: dot < 0 ? null : name.slice(0, dot), figure, sign, bound };
}

export function judgeExpectations(
  texts: readonly string[],
  read: (name: string) => number | string | null | undefined,
): JudgedExpectation[] {
  return texts.map((text) => {
    const { name, sign, bound } = parseExpectation(text)!;
    const value = read(name) ?? null;
    return { text, value, met: value !== null && comparisons[sign](value, bound) };
  });
}
