/**
 * Declarations of settings, and their validation. A protocol's settings, a scenario's parameters and the fields of a
 * request share these types, so that scenarios, links, recordings, `--set` and the page's fields are validated alike.
 */
import type { Live } from './presentation/control.ts';
import type { NoteArgs } from './event.ts';
import type { Json, JsonObject } from '../util/json.ts';
import { splitNames } from '../util/names.ts';
import { shown } from '../util/shown.ts';
import { TIME_MAX, type Nanoseconds } from './time.ts';
import type { NodeId } from './topology.ts';
import { isTraced, type Traced } from './trace.ts';
import { hasAmbiguousComma } from './quantity.ts';

/** The highest number of workers or connections. The short form writes it as `unlimited`. */
export const UNLIMITED = 100_000;

/** The allowed values of a primitive setting, or of each item of a list. */
export type Range = {
  readonly type: 'integer' | 'number' | 'boolean' | 'text' | 'duration' | 'node' | 'trace';
  readonly list?: true;
  /** For a list setting: the list must not be empty. */
  readonly filled?: true;
  readonly minimum?: number;
  readonly maximum?: number;
  /** What the number measures. Only needed if that cannot be inferred from the setting's name (see `quantityOf`). */
  readonly unit?: 'share' | 'rate' | 'bytes';
  /** For type 'integer': the value must be a prime. */
  readonly prime?: true;
  /** For type 'duration': `true` stands for the default, and `false` for 0. */
  readonly orBoolean?: true;
  /** For type 'text': the values allowed. */
  readonly choices?: readonly string[];
  /** For type 'text': the value names two or more nodes, separated by this character (see `joinNames`). */
  readonly between?: string;
};

/**
 * A structured value: an `object` has named fields; a `variant` is one of several objects, selected by the field that
 * `by` names.
 */
type Composed =
  | { readonly type: 'object'; readonly fields: Fields; readonly list?: true }
  | {
      readonly type: 'variant';
      readonly by: string;
      readonly of: { readonly [name: string]: Fields };
      readonly list?: true;
    }
  /** Any JSON value. If `misfit` is given, it validates the value, and returns an error or null. */
  | { readonly type: 'json'; readonly misfit?: (value: Json, name: string, nodes: Nodes) => Misfit | null };

export type Shape = Range | Composed;
/** The fields of an object or a request, by name. */
export type Fields = { readonly [name: string]: Shape & { readonly optional?: true; readonly orNull?: true } };

/** Bounds that depend on another setting. `because` names that setting for the error message. */
export type Bounds = { readonly minimum?: number; readonly maximum?: number; readonly because: string };

/**
 * Describes a setting: its allowed values, and its default, which always counts as valid. Shared by the settings of
 * protocols and of system components, and by a scenario's parameters.
 */
export type SettingOf<Values extends Shape> = Values & { readonly default: Json };

/**
 * Declares a setting of a protocol or a system component: its allowed values, its default, and the further rules below.
 */
export type Setting = SettingOf<Shape> & {
  /** The setting cannot be changed during a run. */
  readonly fixed?: true;
  /**
   * The setting was added after a release. While it has its default value it is omitted from recorded events, so that
   * older recordings keep their digests.
   */
  readonly isAdded?: true;
  /** The setting ends the load after that many units of work, unless it is 0. */
  readonly limitsLoad?: true;
  /** For a setting that selects a preset: for each choice, the defaults that it gives to other settings. */
  readonly presets?: { readonly [choice: string]: JsonObject };
  /**
   * Computes this setting's default from the settings that were given explicitly; undefined falls back to `default`.
   */
  readonly follows?: (given: JsonObject) => Json | undefined;
  /** For a setting where 0 means "off": the smallest non-zero value that is allowed. */
  readonly least?: number;
  /** Narrower bounds that follow from the values of other settings; null if there are none. */
  readonly bounds?: (config: JsonObject) => Bounds | null;
  /**
   * The setting's group in the settings dialog. The group's heading has the translation key `setting.group.<group>`.
   */
  readonly group?: string;
  /** Names the kinds of a system's parts that take the setting. */
  readonly partGroup?: string;
  /**
   * The UI control for changing the setting during a run. Without it, the page offers the setting only before a run.
   */
  readonly live?: Live;
};

/** All settings of a protocol, by name. The configuration's type (`ConfigOf`) and defaults are derived from this. */
export type Settings = { readonly [name: string]: Setting };

/** The requests that a process accepts, by `kind`. */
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

/** The type of the configuration that a declaration of settings describes. */
export type ConfigOf<S extends Settings> = { readonly [Name in keyof S]: ValueOf<S[Name]> };

/** The type of the requests that a declaration describes. */
export type RequestOf<R extends Requests> = VariantOf<'kind', R>;

// ── Validation ──

/** A validation error: the translation key of its message, and the message's arguments. */
export type Misfit = {
  readonly key:
    | `settings.${'integer' | 'number' | 'boolean' | 'text' | 'choice' | 'between' | 'duration' | 'node' | 'trace' | 'prime' | 'list' | 'minimum' | 'maximum' | 'least' | 'too-long' | 'comma' | 'minimum-with' | 'maximum-with'}`
    | `value.${'missing' | 'type' | 'unknown-key' | 'one-of' | 'too-few'}`
    | `settings.${'route' | 'event' | 'arrow' | 'cycle'}`
    | 'scenario.duplicate';
  readonly args: NoteArgs;
  /** The numbers among the error message's arguments are durations (ns), and must be formatted as such. */
  readonly times?: boolean;
  /** An unknown word and the known words, for a "did you mean" suggestion. */
  readonly slip?: { readonly word: string; readonly known: Iterable<string> };
};

/** The arguments of a validation error, with durations formatted by `write`. */
export function formatMisfitArgs({ args, times }: Misfit, write: (time: Nanoseconds) => string): NoteArgs {
  return times
    ? Object.fromEntries(
        Object.entries(args).map(([slot, value]) => [slot, typeof value === 'number' ? write(value) : value]),
      )
    : args;
}

/** The node ids that a value may name; null allows any id. */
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

export function isPrime(number: number): boolean {
  for (let divisor = 2; divisor * divisor <= number; divisor++) if (number % divisor === 0) return false;
  return Number.isInteger(number) && number >= 2;
}

const isAmbiguousNumber = ({ type }: Range, value: Json): boolean =>
  ['integer', 'number', 'duration'].includes(type) && typeof value === 'string' && hasAmbiguousComma(value);

function misfitOfOne(range: Range, value: Json, name: string, nodes: Nodes): Misfit | null {
  const wrong = (): Misfit => ({
    key: `settings.${isAmbiguousNumber(range, value) ? 'comma' : range.type}`,
    args: { name, found: shown(value) },
  });
  if (range.type === 'duration' && typeof value === 'number' && value > TIME_MAX) {
    return { key: 'settings.too-long', args: { name } };
  }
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

/** The ids of the nodes that a setting's value refers to. */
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
  // A list of nodes is a set: no node may appear twice.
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

function misfitOfItems(
  { list: _list, ...shape }: Exclude<Composed, { type: 'json' }>,
  value: Json,
  name: string,
  nodes: Nodes,
): Misfit | null {
  if (!Array.isArray(value)) return { key: 'settings.list', args: { name, found: shown(value) } };
  for (const [at, item] of (value as readonly Json[]).entries()) {
    const wrong = validateValue(shape, item, `${name}[${at}]`, nodes);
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
      given === undefined || (given === null && field.orNull)
        ? null
        : validateValue(field, given, `${name}.${key}`, nodes);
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
 * Validates a value against a shape.
 * @param name the value's name or path, for the error
 * @returns the error, or null if the value is valid
 */
export function validateValue(shape: Shape, value: Json, name: string, nodes: Nodes): Misfit | null {
  if (shape.type === 'json') return shape.misfit?.(value, name, nodes) ?? null;
  if (shape.type !== 'object' && shape.type !== 'variant') {
    if (shape.orBoolean && typeof value === 'boolean') return null;
    return shape.list ? misfitOfList(shape, value, name, nodes) : misfitOfOne(shape, value, name, nodes);
  }
  if (shape.list) return misfitOfItems(shape, value, name, nodes);
  if (shape.type === 'object') return misfitOfObject(shape, value, name, nodes);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    return { key: 'value.type', args: { path: name, found: shown(value), expected: 'Object' } };
  }
  return misfitOfVariant(shape.by, shape.of, value as JsonObject, name, nodes);
}

/**
 * Validates one setting's value, without regard to other settings.
 * @returns the error, or null
 */
export function validateSetting(setting: Setting, value: Json, name: string, nodes: Nodes): Misfit | null {
  if (value === setting.default) return null;
  const { least = 0, type } = setting;
  if (typeof value === 'number' && value > 0 && value < least) {
    return { key: 'settings.least', args: { name, found: value, minimum: least }, times: type === 'duration' };
  }
  return validateValue(setting, value, name, nodes);
}

/**
 * Validates a numeric setting against the bounds that other settings impose.
 * @returns the error, or null
 */
export function validateDependentBounds(
  setting: Setting,
  config: JsonObject,
  key: string,
  name: string,
): Misfit | null {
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
 * The default configuration. Keys keep their declared order, because the configuration is serialised into the run's
 * events when an intervention changes it.
 * @param given the explicitly given values, on which other defaults may depend (`presets`, `follows`)
 */
export function defaultsOf<const S extends Settings>(settings: S, given: JsonObject = {}): ConfigOf<S> {
  const entries = Object.entries<Setting>(settings);
  const chosen = entries.flatMap(([name, { presets }]) => {
    const choice = given[name];
    return presets && typeof choice === 'string' && Object.hasOwn(presets, choice) ? [presets[choice]] : [];
  });
  const usual = entries.map(([name, setting]) => [name, setting.follows?.(given) ?? setting.default]);
  return Object.assign(Object.fromEntries(usual), ...chosen);
}

/** Picks the named settings, in the order of `names`. */
export function pickSettings<S extends Settings, const Name extends keyof S>(
  settings: S,
  names: readonly Name[],
): Pick<S, Name> {
  return Object.fromEntries(names.map((name) => [name, settings[name]])) as Pick<S, Name>;
}
