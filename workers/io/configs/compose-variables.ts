/** Compose's interpolation, and its `.env` files (compose-spec.io). */
import { isObject, type Json } from '../../core/util/json.ts';

export type Environment = ReadonlyMap<string, string>;

/** Deeper defaults are left as they are written. */
const NESTING_MAX = 5;

/** Variables that hold each other twice would double a text again and again. */
const LENGTH_MAX = 10_000;

const nested = (depth: number): string => (depth === 0 ? '[^{}]' : String.raw`(?:[^{}]|\{${nested(depth - 1)}*\})`);
const VARIABLE = new RegExp(
  String.raw`\$(?:\$|([a-z_]\w*)|\{([a-z_]\w*)(?:(:?)([-+?])(${nested(NESTING_MAX)}*))?\})`,
  'gi',
);

/** The shell's variables are not known, so one that has no value and no default stays as it is written. */
function interpolate(text: string, environment: Environment): string {
  const replace = (written: string, bare?: string, braced?: string, colon?: string, operator?: string, other = '') => {
    const value = environment.get(bare ?? braced ?? '');
    const isSet = colon ? Boolean(value) : value !== undefined;
    if (operator === '+') return isSet ? interpolate(other, environment) : '';
    return operator === '-' && !isSet ? interpolate(other, environment) : (value ?? written);
  };
  return text.length > LENGTH_MAX ? text : text.replace(VARIABLE, replace).slice(0, LENGTH_MAX);
}

/** Values are interpolated, and keys are not. */
export function interpolated(value: Json, environment: Environment): Json {
  if (typeof value === 'string') return interpolate(value, environment);
  if (Array.isArray(value)) return value.map((item: Json) => interpolated(item, environment));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, interpolated(inner, environment)]));
}

const ASSIGNMENT = /^[ \t]*(?:export +)?([\w.-]+)[ \t]*[=:][ \t]*(?:'([^']*)'|"((?:[^"\\]|\\.)*)"|(.*))/gm;

/** A value may use the variables above it, unless it is in single quotes. @param outer wins over those */
export function readEnvironment(text: string, outer: Environment): Environment {
  const [own, known] = [new Map<string, string>(), new Map(outer)];
  for (const [, name = '', literal, quoted, plain = ''] of text.matchAll(ASSIGNMENT)) {
    const value = literal ?? interpolate(quoted ?? plain.split(' #')[0]!.trim(), known);
    own.set(name, value);
    if (!outer.has(name)) known.set(name, value);
  }
  return own;
}
