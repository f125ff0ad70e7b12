/** Reads an algorithm's definition from its JSON. The sandbox's answers are untrusted, so every field is checked. */
import type { InEachLanguage } from '../../../core/model/presentation/language.ts';
import type { Setting, Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, parseDuration, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { roleColours } from './interface.ts';
import type { Mistake } from './runner.ts';

type RoleColour = (typeof roleColours)[number];

export type Description = {
  readonly name: string;
  /** The names of the functions that the algorithm defines. */
  readonly has: ReadonlySet<string>;
  readonly settings: Settings;
  readonly invariants: readonly string[];
  readonly eventually: readonly string[];
  readonly within: Nanoseconds | null;
  readonly sometimes: readonly string[];
  readonly metrics: readonly string[];
  readonly bugs: ReadonlyMap<string, InEachLanguage>;
  readonly texts: ReadonlyMap<string, InEachLanguage>;
  readonly roles: ReadonlyMap<string, RoleColour>;
  readonly overTcp: boolean;
  readonly settling: Nanoseconds;
  readonly scenario: JsonObject;
};

const functions = ['start', 'receive', 'expire', 'request', 'linkChanged', 'label', 'role', 'arrows', 'table', 'size'];
const groups = ['invariants', 'eventually', 'sometimes', 'metrics'];
export const definitionKeys = [
  'name',
  ...functions,
  ...groups,
  'settings',
  'bugs',
  'texts',
  'roles',
  'transport',
  'settling',
  'within',
  'scenario',
];

const ENTRIES_MAX = 100;
const NAME = /^[\p{L}\p{N}][\p{L}\p{N} ._-]{0,59}$/u;

const entriesOf = (value: Json | undefined): readonly [string, Json][] =>
  isObject(value) ? Object.entries(value) : [];

export function durationOf(value: Json | undefined): Nanoseconds | null {
  if (typeof value === 'number') return value >= 0 && value <= 100 * DAY ? Math.round(value) : null;
  return typeof value === 'string' && /\d ?[a-z]+$/.test(value) ? parseDuration(value) : null;
}

function settingOf(value: Json): Setting | null {
  if (Array.isArray(value)) {
    const type = value.every((item) => typeof item === 'string') ? 'text' : 'number';
    return type === 'text' || value.every((item) => typeof item === 'number')
      ? { type, list: true, default: value }
      : null;
  }
  if (typeof value === 'boolean') return { type: 'boolean', default: value };
  if (typeof value === 'number') return { type: 'number', default: value };
  if (typeof value !== 'string') return null;
  const time = durationOf(value);
  return time === null ? { type: 'text', default: value } : { type: 'duration', default: time, maximum: 100 * DAY };
}

function wordsOf(value: Json): InEachLanguage | null {
  if (typeof value === 'string') return { en: value, zh: value };
  const { en, zh } = isObject(value) ? value : {};
  return typeof en === 'string' && typeof zh === 'string' ? { en, zh } : null;
}

const findColour = (value: Json): RoleColour | undefined => roleColours.find((colour) => colour === value);

/** The key whose value is invalid, if there is one. */
function misfitIn(declared: JsonObject): string | undefined {
  const all = (key: string, fits: (value: Json) => boolean): boolean =>
    declared[key] === undefined ||
    (isObject(declared[key]) &&
      entriesOf(declared[key]).length <= ENTRIES_MAX &&
      entriesOf(declared[key]).every(([, value]) => fits(value)));
  const { name, start, receive, transport, settling, within } = declared;
  const fitting: readonly (readonly [key: string, fits: boolean])[] = [
    ['name', typeof name === 'string' && NAME.test(name)],
    ['start', start === true],
    ['receive', receive === true],
    ...functions.map((key) => [key, (declared[key] ?? true) === true] as const),
    ...groups.map((key) => [key, all(key, (value) => value === true)] as const),
    ...['bugs', 'texts'].map((key) => [key, all(key, (value) => wordsOf(value) !== null)] as const),
    ['roles', all('roles', (value) => findColour(value) !== undefined)],
    ['settings', all('settings', (value) => settingOf(value) !== null)],
    ['transport', transport === undefined || transport === 'tcp'],
    ['settling', settling === undefined || durationOf(settling) !== null],
    ['within', within === undefined || (durationOf(within) ?? 0) >= MILLISECOND],
    ['scenario', all('scenario', () => true)],
  ];
  return fitting.find(([, fits]) => !fits)?.[0];
}

export function descriptionOf(declared: Json): Description | Pick<Mistake, 'kind' | 'what'> {
  if (!isObject(declared)) return { kind: 'no-export', what: '' };
  const unknown = Object.keys(declared).find((key) => !definitionKeys.includes(key));
  if (unknown !== undefined) return { kind: 'unknown-key', what: unknown };
  const misfit = misfitIn(declared);
  if (misfit !== undefined) return { kind: 'definition', what: misfit };
  const namesIn = (key: string): readonly string[] => entriesOf(declared[key]).map(([name]) => name);
  const wordsIn = (key: string) => new Map(entriesOf(declared[key]).map(([name, words]) => [name, wordsOf(words)!]));
  const { name, scenario } = declared;
  return {
    name: typeof name === 'string' ? name : '',
    has: new Set(functions.filter((key) => declared[key] === true)),
    settings: Object.fromEntries(entriesOf(declared['settings']).map(([key, value]) => [key, settingOf(value)!])),
    invariants: namesIn('invariants'),
    eventually: namesIn('eventually'),
    within: durationOf(declared['within']),
    sometimes: namesIn('sometimes'),
    metrics: namesIn('metrics'),
    bugs: wordsIn('bugs'),
    texts: wordsIn('texts'),
    roles: new Map(entriesOf(declared['roles']).map(([role, colour]) => [role, findColour(colour)!])),
    overTcp: declared['transport'] === 'tcp',
    settling: durationOf(declared['settling']) ?? SECOND,
    scenario: isObject(scenario) ? scenario : {},
  };
}
