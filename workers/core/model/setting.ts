/**
 * What a value from outside may be. A protocol's settings, a scenario's parameters and the fields of a request all say
 * it in these words, so that a scenario, a link, `--set`, a recording and a field on the page are judged alike.
 */
import type { Live } from './presentation/control.ts';
import type { NoteArgs } from './event.ts';
import type { Json, JsonObject } from '../util/json.ts';
import { splitNames } from '../util/names.ts';
import { shown } from '../util/shown.ts';
import type { Nanoseconds } from './time.ts';
import type { NodeId } from './topology.ts';
import { isTraced, type Traced } from './trace.ts';

/** One value, or a list of such values. */
export type Range = {
  readonly type: 'integer' | 'number' | 'boolean' | 'text' | 'duration' | 'node' | 'trace';
  readonly list?: true;
  /** For a list: it has at least one entry. */
  readonly filled?: true;
  readonly minimum?: number;
  readonly maximum?: number;
  /** For type 'integer': it must be a prime. */
  readonly prime?: true;
  /** For type 'text': the values allowed. */
  readonly choices?: readonly string[];
  /** For type 'text': it names two nodes or more, with this character between them (`joinNames`). */
  readonly between?: string;
};

/**
 * Named values that belong together; `variant`: several such groups, told apart by the text that stands under the name
 * `by`.
 */
type Composed =
  | { readonly type: 'object'; readonly fields: Fields; readonly list?: true }
  | { readonly type: 'variant'; readonly by: string; readonly of: { readonly [name: string]: Fields } }
  /** Whatever JSON can say. */
  | { readonly type: 'json' };

export type Shape = Range | Composed;
/** A field that is optional may be left out. */
export type Fields = { readonly [name: string]: Shape & { readonly optional?: true; readonly orNull?: true } };

/** A bound that depends on another setting, which is named so that a refusal can say why. */
export type Bounds = { readonly minimum?: number; readonly maximum?: number; readonly because: string };

/** A setting of a protocol: what it may be, and what it is where a scenario says nothing. That value always fits. */
export type Setting = Shape & {
  readonly default: Json;
  /** It says what a run is made of, and stays as it is while the run plays. */
  readonly fixed?: true;
  /** 0 turns it off; what is above 0 is at least this. */
  readonly least?: number;
  /** What it may be with these values of the others, where that is less than its own range. */
  readonly bounds?: (config: JsonObject) => Bounds | null;
  /** With which others it stands on the page before a run: the text `setting.group.ID`. */
  readonly group?: string;
  /** Where it stands on the page while a run plays; without this it cannot be changed there. */
  readonly live?: Live;
};

/**
 * All settings of a protocol, by their names. A `Config` type follows from them (`ConfigOf`), and so do the defaults.
 */
export type Settings = { readonly [name: string]: Setting };

/** The requests that a process takes, by their `kind`. */
export type Requests = { readonly [kind: string]: Fields };

// ── The types that follow from a declaration ──

type One<S> = S extends { readonly type: 'integer' | 'number' | 'duration' }
  ? number
  : S extends { readonly type: 'boolean' }
    ? boolean
    : S extends { readonly type: 'text'; readonly choices: readonly (infer Choice)[] }
      ? Choice
      : S extends { readonly type: 'text' | 'node' }
        ? string
        : S extends { readonly type: 'trace' }
          ? readonly Traced[]
          : S extends { readonly type: 'object'; readonly fields: infer F }
            ? ObjectOf<F>
            : S extends { readonly type: 'variant'; readonly by: infer By extends string; readonly of: infer Of }
              ? VariantOf<By, Of>
              : Json;

type ValueOf<S> =
  | (S extends { readonly list: true } ? readonly One<S>[] : One<S>)
  | (S extends { readonly default: null } | { readonly orNull: true } ? null : never);
type OptionalIn<F> = { [Name in keyof F]: F[Name] extends { readonly optional: true } ? Name : never }[keyof F];
type ObjectOf<F> = { readonly [Name in Exclude<keyof F, OptionalIn<F>>]: ValueOf<F[Name]> } & {
  readonly [Name in OptionalIn<F>]?: ValueOf<F[Name]>;
};
type VariantOf<By extends string, Of> = {
  [Name in keyof Of]: { readonly [key in By]: Name } & ObjectOf<Of[Name]>;
}[keyof Of];

/** The configuration that such settings make. */
export type ConfigOf<S extends Settings> = { readonly [Name in keyof S]: ValueOf<S[Name]> };

/** A request as one of these declarations says it. */
export type RequestOf<R extends Requests> = VariantOf<'kind', R>;

// ── Judging a value ──

/** Why a value does not fit: the key of its sentence, and what stands in it. */
export type Misfit = {
  readonly key:
    | `settings.${'integer' | 'number' | 'boolean' | 'text' | 'choice' | 'between' | 'duration' | 'node' | 'trace' | 'prime' | 'list' | 'minimum' | 'maximum' | 'least' | 'minimum-with' | 'maximum-with'}`
    | `value.${'missing' | 'type' | 'unknown-key' | 'one-of' | 'too-few'}`
    | 'scenario.duplicate';
  readonly args: NoteArgs;
  /** The numbers in it are times. */
  readonly times?: boolean;
  /** A word that is none of the known ones: one of them may have been meant. */
  readonly slip?: { readonly word: string; readonly known: Iterable<string> };
};

/** What stands in the sentence, times as they are written where it is read. */
export function saidWith({ args, times }: Misfit, write: (time: Nanoseconds) => string): NoteArgs {
  return times
    ? Object.fromEntries(
        Object.entries(args).map(([slot, value]) => [slot, typeof value === 'number' ? write(value) : value]),
      )
    : args;
}

/** The nodes that a value may name; null: any. */
export type Nodes = ReadonlySet<NodeId> | null;

function misfitOfNumber(
  { type, minimum = type === 'duration' ? 0 : -Infinity, maximum = Infinity, prime }: Range,
  value: number,
  name: string,
): Misfit | null {
  const times = type === 'duration';
  if (value < minimum) return { key: 'settings.minimum', args: { name, found: value, minimum }, times };
  if (value > maximum) return { key: 'settings.maximum', args: { name, found: value, maximum }, times };
  return prime && !isPrime(value) ? { key: 'settings.prime', args: { name, found: value } } : null;
}

function isPrime(number: number): boolean {
  for (let divisor = 2; divisor * divisor <= number; divisor++) if (number % divisor === 0) return false;
  return number >= 2;
}

function misfitOfOne(range: Range, value: Json, name: string, nodes: Nodes): Misfit | null {
  const wrong = (): Misfit => ({ key: `settings.${range.type}`, args: { name, found: shown(value) } });
  switch (range.type) {
    case 'integer':
    case 'duration':
      return typeof value === 'number' && Number.isSafeInteger(value) ? misfitOfNumber(range, value, name) : wrong();
    case 'number':
      return typeof value === 'number' && Number.isFinite(value) ? misfitOfNumber(range, value, name) : wrong();
    case 'boolean':
      return typeof value === 'boolean' ? null : wrong();
    case 'text':
      if (typeof value !== 'string') return wrong();
      if (range.between !== undefined) return misfitOfNames(value, range.between, name, nodes);
      return !range.choices || range.choices.includes(value)
        ? null
        : { key: 'settings.choice', args: { name, found: shown(value), known: range.choices } };
    case 'node':
      if (typeof value !== 'string') return wrong();
      return nodes === null || nodes.has(value) ? null : { ...wrong(), slip: { word: value, known: nodes } };
    case 'trace':
      return Array.isArray(value) && value.every(isTraced) ? null : wrong();
  }
}

/** The nodes that a value of a setting names. */
export function namedBy(setting: Setting, value: string): readonly NodeId[] {
  if (setting.type === 'node') return [value];
  return setting.type === 'text' && setting.between !== undefined ? splitNames(value, setting.between) : [];
}

function misfitOfNames(value: string, between: string, name: string, nodes: Nodes): Misfit | null {
  const names = splitNames(value, between);
  if (names.length < 2) {
    return { key: 'settings.between', args: { name, found: shown(value), between: shown(between) } };
  }
  const stranger = nodes && names.find((one) => !nodes.has(one));
  return typeof stranger === 'string'
    ? { key: 'settings.node', args: { name, found: shown(stranger) }, slip: { word: stranger, known: nodes! } }
    : null;
}

function misfitOfList(range: Range, value: Json, name: string, nodes: Nodes): Misfit | null {
  if (!Array.isArray(value)) return { key: 'settings.list', args: { name, found: shown(value) } };
  const items = value as readonly Json[];
  if (range.filled && items.length === 0) return { key: 'value.too-few', args: { path: name } };
  for (const [at, item] of items.entries()) {
    const wrong = misfitOfOne(range, item, `${name}[${at}]`, nodes);
    if (wrong) return wrong;
  }
  // A node stands in a list once: it is a member, or it is none.
  if (range.type !== 'node' || new Set(items).size === items.length) return null;
  const twice = items.findIndex((item, at) => items.indexOf(item) < at);
  return { key: 'scenario.duplicate', args: { path: `${name}[${twice}]`, found: shown(items[twice]) } };
}

function misfitOfObject(
  { fields }: { readonly fields: Fields },
  value: Json,
  name: string,
  nodes: Nodes,
): Misfit | null {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    return { key: 'value.type', args: { path: name, found: shown(value), expected: 'Object' } };
  }
  return misfitOfFields(fields, value as JsonObject, name, nodes);
}

function misfitOfObjects(shape: { readonly fields: Fields }, value: Json, name: string, nodes: Nodes): Misfit | null {
  if (!Array.isArray(value)) return { key: 'settings.list', args: { name, found: shown(value) } };
  for (const [at, item] of (value as readonly Json[]).entries()) {
    const wrong = misfitOfObject(shape, item, `${name}[${at}]`, nodes);
    if (wrong) return wrong;
  }
  return null;
}

function misfitOfFields(
  fields: Fields,
  value: JsonObject,
  name: string,
  nodes: Nodes,
  others: readonly string[] = [],
): Misfit | null {
  const known = [...others, ...Object.keys(fields)];
  const unknown = Object.keys(value).find((key) => !known.includes(key));
  if (unknown !== undefined) {
    return {
      key: 'value.unknown-key',
      args: { path: shown(`${name}.${unknown}`), known },
      slip: { word: unknown, known },
    };
  }
  for (const key of Object.keys(fields)) {
    const field = fields[key]!;
    const given = value[key];
    if (given === undefined && !field.optional) return { key: 'value.missing', args: { path: `${name}.${key}` } };
    const wrong =
      given === undefined || (given === null && field.orNull) ? null : misfitOf(field, given, `${name}.${key}`, nodes);
    if (wrong) return wrong;
  }
  return null;
}

function misfitOfVariant(
  by: string,
  of: { readonly [name: string]: Fields },
  value: JsonObject,
  name: string,
  nodes: Nodes,
): Misfit | null {
  const which = value[by];
  if (which === undefined) return { key: 'value.missing', args: { path: `${name}.${by}` } };
  const fields = typeof which === 'string' && Object.hasOwn(of, which) ? of[which] : undefined;
  const known = Object.keys(of);
  if (!fields) {
    return {
      key: 'value.one-of',
      args: { path: `${name}.${by}`, found: shown(which), expected: known },
      ...(typeof which === 'string' && { slip: { word: which, known } }),
    };
  }
  return misfitOfFields(fields, value, name, nodes, [by]);
}

/**
 * Why a value is not of this shape; null where it is.
 * @param name how the value is called, or where it stands
 */
export function misfitOf(shape: Shape, value: Json, name: string, nodes: Nodes): Misfit | null {
  if (shape.type === 'json') return null;
  if (shape.type === 'object') {
    return shape.list ? misfitOfObjects(shape, value, name, nodes) : misfitOfObject(shape, value, name, nodes);
  }
  if (shape.type !== 'variant') {
    return shape.list ? misfitOfList(shape, value, name, nodes) : misfitOfOne(shape, value, name, nodes);
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    return { key: 'value.type', args: { path: name, found: shown(value), expected: 'Object' } };
  }
  return misfitOfVariant(shape.by, shape.of, value as JsonObject, name, nodes);
}

/** Why a setting cannot have this value, whatever the others are; null where it can. */
export function misfitOfSetting(setting: Setting, value: Json, name: string, nodes: Nodes): Misfit | null {
  if (value === setting.default) return null;
  const { least = 0, type } = setting;
  if (typeof value === 'number' && value > 0 && value < least) {
    return { key: 'settings.least', args: { name, found: value, minimum: least }, times: type === 'duration' };
  }
  return misfitOf(setting, value, name, nodes);
}

/** Why a setting does not go with the others; null where it does, or is no number. */
export function misfitWithOthers(setting: Setting, config: JsonObject, key: string, name: string): Misfit | null {
  const value = config[key];
  const bounds = setting.bounds?.(config);
  if (!bounds || typeof value !== 'number') return null;
  const { minimum = -Infinity, maximum = Infinity, because } = bounds;
  const args = { name, found: value, because, value: shown(config[because]) };
  const times = setting.type === 'duration';
  if (value < minimum) return { key: 'settings.minimum-with', args: { ...args, minimum }, times };
  return value > maximum ? { key: 'settings.maximum-with', args: { ...args, maximum }, times } : null;
}

/**
 * What a configuration holds where a scenario says nothing, in the order of the declaration: a process that is told of
 * its configuration has it on its tape.
 */
export function defaultsOf<const S extends Settings>(settings: S): ConfigOf<S> {
  return Object.fromEntries(
    Object.entries<Setting>(settings).map(([name, setting]) => [name, setting.default]),
  ) as ConfigOf<S>;
}
