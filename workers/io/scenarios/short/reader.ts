/** Reads the values of a document, and collects every error with its path instead of stopping at the first. */
import type { NoteArgs } from '../../../core/model/event.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { ShortError, type ShortProblemKey } from '../../text/short-error.ts';
import { InputError, shown } from '../../text/input-error.ts';
import { nearest } from '../../text/nearest.ts';

/** The keys and indices that lead to a value. */
export type Path = readonly (string | number)[];

/** An error, and the value to which it belongs. With `atKey`, the value's key is wrong. */
export type Finding = { readonly path: Path; readonly atKey?: true; readonly error: InputError };

/** `parts.api.calls[1]` */
export function pathName(path: Path): string {
  const steps = path.map((step, at) => (typeof step === 'number' ? `[${step}]` : at === 0 ? step : `.${step}`));
  return steps.join('') || 'scenario';
}

export const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);

/** A part that is written as its kind alone, such as `db: database`, has no other settings. */
export const partObjectOf = (part: Json | undefined): JsonObject =>
  typeof part === 'string' ? { is: part } : objectIn(part);

/** The items of a list with their paths. A single value counts as a list of one. */
export function itemsOf(value: Json | undefined, path: Path): readonly (readonly [Json, Path])[] {
  if (value === undefined || value === null) return [];
  return isList(value) ? value.map((item, at) => [item, [...path, at]] as const) : [[value, path]];
}

/** The entries of an object whose keys are, or are not, among `keys`. */
export function picked(object: JsonObject, keys: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(object).filter(([key]) => keys.includes(key)));
}

export function omitted(object: JsonObject, keys: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)));
}

export function mapValues(object: JsonObject, change: (value: Json, key: string) => Json): JsonObject {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value, key)]));
}

/** All errors of a document. The message lists them. */
export class ShortFormError extends ShortError {
  readonly findings: readonly Finding[];

  constructor(findings: readonly Finding[], several: ShortProblemKey = 'short.errors') {
    const errors = findings.map(({ error }) => error.message).join(' ');
    const [only] = findings.length === 1 ? findings : [];
    super(only?.error.key ?? several, only?.error.args ?? { count: findings.length, errors });
    this.findings = findings;
  }
}

/** Reading stops after this many errors, since each costs a search for its position and for a suggestion. */
export const ERRORS_MAX = 100;
/** The most nodes and links that all names of a document may expand to: `all` alone can mean thousands. */
export const NAMED_MAX = 2_000_000;
/** A message names only so many of the keys that an object may have. */
const KEYS_NAMED = 6;

export class Reader {
  readonly findings: Finding[] = [];
  /** Expands a system as release 1.0.0 did, to recognise a scenario that was saved then. */
  isLegacy = false;
  #named = 0;

  /** Ends the reading at a limit. @throws ShortFormError */
  refuse(path: Path, key: ShortProblemKey, args: NoteArgs): never {
    throw new ShortFormError([
      ...this.findings,
      { path, error: new ShortError(key, { path: pathName(path), ...args }) },
    ]);
  }

  /** Counts the nodes or links that a name stands for. @throws ShortFormError */
  counted<Item>(items: readonly Item[], path: Path): readonly Item[] {
    this.#named += items.length;
    return this.#named > NAMED_MAX ? this.refuse(path, 'short.many-named', { maximum: NAMED_MAX }) : items;
  }

  #add(finding: Finding): void {
    if (this.findings.length >= ERRORS_MAX) throw new ShortFormError(this.findings, 'short.many-errors');
    this.findings.push(finding);
  }

  /** Records an error. The sentence's slots `path` and `name` are filled with the path. */
  report(path: Path, key: ShortProblemKey, args: NoteArgs = {}): undefined {
    const name = pathName(path);
    this.#add({ path, error: new ShortError(key, { path: name, name, ...args }) });
    return undefined;
  }

  /** Records the `InputError` that a check throws. @returns the check's result, or undefined after an error */
  attempt<Value>(path: Path, check: (name: string) => Value): Value | undefined {
    try {
      return check(pathName(path));
    } catch (error) {
      if (!(error instanceof InputError) || error instanceof ShortFormError) throw error;
      const { key, args } = error;
      const known = key === 'value.unknown-key' && isList(args['known']) && args['known'].slice(0, KEYS_NAMED);
      this.#add({ path, error: known ? new ShortError('short.unknown-key', { ...args, known }) : error });
      return undefined;
    }
  }

  /** An object. A key without a value counts as an empty object. */
  object(value: Json | undefined, path: Path): JsonObject {
    if (isObject(value)) return value;
    if (value !== undefined && value !== null) this.report(path, 'short.object', { found: shown(value) });
    return {};
  }

  /** The entries of an object that have a known key. The other keys are reported. */
  fields(value: Json | undefined, path: Path, known: readonly string[]): JsonObject {
    const object = this.object(value, path);
    for (const key of Object.keys(object)) if (!known.includes(key)) this.unknownKey([...path, key], known);
    return picked(object, known);
  }

  /** Like `report`, where the key is wrong and not its value. */
  reportKey(path: Path, key: ShortProblemKey, args: NoteArgs): undefined {
    this.#add({ path, atKey: true, error: new ShortError(key, { path: shown(pathName(path)), ...args }) });
    return undefined;
  }

  /** @param known the most used first */
  unknownKey(path: Path, known: readonly string[]): undefined {
    const meant = nearest(String(path.at(-1)), known);
    if (meant !== null) return this.reportKey(path, 'value.unknown-key-nearest', { nearest: meant });
    return this.reportKey(path, known.length > 0 ? 'short.unknown-key' : 'hint.remove', {
      known: known.slice(0, KEYS_NAMED),
    });
  }

  /** A text. YAML reads `1` as a number, which is a name all the same. */
  name(value: Json | undefined, path: Path): string | undefined {
    if (value === undefined || value === null) return this.report(path, 'value.missing');
    if (typeof value === 'number' || (typeof value === 'string' && value !== '')) return String(value);
    return this.report(path, 'settings.text', { found: shown(value) });
  }

  /** One of a few words. */
  choice<Word extends string>(value: Json | undefined, path: Path, words: readonly Word[]): Word | undefined {
    if (value === undefined) return this.report(path, 'value.missing');
    const word = words.find((candidate) => candidate === value);
    if (word !== undefined) return word;
    const meant = typeof value === 'string' ? nearest(value, words) : null;
    const args = { found: shown(value), expected: words };
    return meant === null
      ? this.report(path, 'value.one-of', args)
      : this.report(path, 'value.one-of-nearest', { ...args, nearest: meant });
  }

  /** Reports a name that the scenario does not define. */
  unknownName(name: string, path: Path, known: Iterable<string>): undefined {
    const meant = nearest(name, known);
    return meant === null
      ? this.report(path, 'scenario.reference', { found: shown(name) })
      : this.report(path, 'scenario.reference-nearest', { found: shown(name), nearest: shown(meant) });
  }
}
