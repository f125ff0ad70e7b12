/** Evaluates the equations and inequalities in a line of text, from the printed digits alone. */

/** The values that a printed number or expression may stand for, given its rounding. */
type Interval = readonly [low: number, high: number];

const RELATION = /([=≠<>≤≥])/;
/** Matches a number that is not part of a name, address or ballot: not `S1`, `10.0.0.1`, `0x1f` or `1:2`. */
const NUMBER = /(?<![\w.:/#-])[−-]?\d+(?:\.\d+)?(?![\w:/-]|\.\d)%?|∞/g;

/** Splits at separators outside parentheses. The separators stay, at the odd indexes. */
function splitOutside(text: string, separator: RegExp): string[] {
  const parts = [''];
  for (const [at, piece] of text.split(separator).entries()) {
    const open = parts.at(-1)!;
    const isOutside = open.split('(').length <= open.split(')').length;
    if (at % 2 === 1 && isOutside) parts.push(piece, '');
    else parts[parts.length - 1] = open + piece;
  }
  return parts;
}

function numberOf(printed: string): Interval {
  if (printed === '∞') return [Infinity, Infinity];
  const scale = printed.endsWith('%') ? 0.01 : 1;
  const value = Number.parseFloat(printed.replace('−', '-'));
  const decimals = /\.(\d+)/.exec(printed)?.[1]?.length ?? 0;
  const isExact = decimals === 0 && scale === 1;
  const error = isExact ? 0 : 0.5 * 10 ** -decimals;
  return [(value - error) * scale, (value + error) * scale];
}

const operations: { readonly [sign: string]: (a: number, b: number) => number } = {
  '+': (a, b) => a + b,
  '−': (a, b) => a - b,
  '×': (a, b) => a * b,
  '·': (a, b) => a * b,
  '÷': (a, b) => a / b,
  '/': (a, b) => a / b,
  mod: (a, b) => a % b,
  min: Math.min,
  max: Math.max,
};

function apply(sign: string, left: Interval | null, right: Interval | null): Interval | null {
  if (!left || !right) return null;
  const corners = left.flatMap((a) => right.map((b) => operations[sign]!(a, b)));
  return [Math.min(...corners), Math.max(...corners)];
}

/** @returns null for a label, or where an operand has no number or several */
function valueOf(text: string): Interval | null {
  for (const operator of [/( [+−] )/, /( [×·÷/] | mod )/]) {
    const parts = splitOutside(text, operator);
    if (parts.length > 1) {
      return apply(parts.at(-2)!.trim(), valueOf(parts.slice(0, -2).join('')), valueOf(parts.at(-1)!));
    }
  }
  const [, name, inside] = /^\s*(\w*)\((.*)\)[a-z ]*$/i.exec(text) ?? [];
  if (inside !== undefined && name === '') return valueOf(inside);
  if (inside !== undefined && (name === 'min' || name === 'max')) {
    const operands = splitOutside(inside, /(, )/).filter((_, at) => at % 2 === 0);
    return operands.map(valueOf).reduce((a, b) => apply(name, a, b));
  }
  const numbers = text.match(NUMBER) ?? [];
  return numbers.length === 1 && !/[(^⌈⌊√]/.test(text) ? numberOf(numbers[0]) : null;
}

const SLACK = 1e-9;
const relations: { readonly [sign: string]: (left: Interval, right: Interval) => boolean } = {
  '=': (left, right) => relations['≤']!(left, right) && relations['≥']!(left, right),
  '≠': (left, right) => String(left) !== String(right),
  '<': ([low], [, high]) => low < high,
  '>': ([, high], [low]) => high > low,
  '≤': ([low], [, high]) => low <= high + SLACK,
  '≥': ([, high], [low]) => high >= low - SLACK,
};

export type Claim = { readonly text: string; readonly isTrue: boolean };

/** In a chain such as `ballot = 3 > promised = 2`, a label takes the value of its neighbour across `=`. */
function claimsOfChain(chain: string): Claim[] {
  const claims: Claim[] = [];
  let left: Interval | null = null;
  let pending: string[] = [];
  for (const [at, part] of chain.split(RELATION).entries()) {
    if (at % 2 === 1) {
      pending.push(part);
      continue;
    }
    const right = valueOf(part);
    if (!right) continue;
    const [sign = '=', ...others] = pending.filter((relation) => relation !== '=');
    if (left && others.length === 0) claims.push({ text: chain.trim(), isTrue: relations[sign]!(left, right) });
    left = right;
    pending = [];
  }
  return claims;
}

export function claimsOf(line: string): Claim[] {
  if (!RELATION.test(line)) return [];
  return splitOutside(line, /([;:,.] | → | and | with )/).flatMap(claimsOfChain);
}
