/** From Maelstrom's flags to the options of a test, as the short form writes them. */
import { validateSetting, type Setting } from '../../core/model/setting.ts';
import { MILLISECOND, parseDuration, SECOND, writeDuration } from '../../core/model/time.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';
import { refusal } from '../../io/scenarios/parameter.ts';
import { omitted } from '../../io/scenarios/short/reader.ts';
import { writtenSettings } from '../../io/scenarios/short/values.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { shown } from '../../io/text/input-error.ts';
import { CHALLENGES, challenges, type Challenge } from '../../protocols/maelstrom/challenges.ts';
import { maelstromSettings, NEMESES } from '../../protocols/maelstrom/maelstrom/settings.ts';
import { readSource } from '../system/input.ts';
import { CommandError } from '../system/terminal.ts';
import type { StrictOptions } from '../system/strict.ts';
import { readBareNumber } from '../../core/model/quantity.ts';

/** The flags that set an option. */
type SettingName =
  | Exclude<keyof typeof maelstromSettings, 'clientsPerNode' | 'names' | 'example' | 'clients'>
  | 'nodes';

export type MaelstromOptions = StrictOptions & { readonly [name in SettingName]?: string } & {
  readonly bin?: string;
  readonly real?: true;
  readonly node?: readonly string[];
  readonly nodesFile?: string;
  readonly testCount?: string;
  readonly logStderr?: true;
  readonly logNetSend?: true;
  readonly logNetRecv?: true;
  readonly challenge?: string;
  readonly seed?: string;
  readonly seeds?: string;
  readonly shrink?: true;
  readonly out?: string;
  readonly json?: true;
};

/** A non-number stays text, and is rejected by the setting's type. */
const number = (text: string): Json => readBareNumber(text) ?? text;

function time(unit: number): (text: string) => Json {
  return (text) => {
    const plain = number(text);
    return typeof plain === 'number' ? Math.round(plain * unit) : (parseDuration(text) ?? text);
  };
}

const list = (text: string): readonly string[] => text.split(/[\s,]+/).filter((item) => item !== '');

function faults(text: string): Json {
  const survivable = NEMESES.filter((kind) => kind !== 'crash');
  return list(text).flatMap((name): readonly string[] => (name === 'all' ? survivable : name === 'none' ? [] : [name]));
}

const readers: { readonly [name in SettingName]: (text: string) => Json } = {
  workload: String,
  nodeCount: number,
  nodes: list,
  timeLimit: time(SECOND),
  rate: number,
  concurrency: (text) => number(text.replace(/(?<=\d)n$/, '')),
  latency: time(MILLISECOND),
  latencyDist: String,
  nemesis: faults,
  nemesisInterval: time(SECOND),
  topology: String,
  availability: (text) => (text === 'total' ? 1 : number(text)),
  consistencyModels: list,
  keyCount: number,
  maxTxnLength: number,
  maxWritesPerKey: number,
  services: list,
};

const flagOf = (name: string): string => `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/** As in Jepsen, the node names of all three flags are combined. */
function namesOf({ nodesFile, nodes, node = [] }: MaelstromOptions): string | undefined {
  const inFile = nodesFile === undefined ? undefined : readSource(nodesFile);
  const given = [inFile, nodes, ...node].filter((names) => names !== undefined);
  return given.length === 0 ? undefined : given.join(',');
}

/** Maelstrom accepts any positive number. One outside the simulated range is clamped. */
function nearestAllowed(setting: Setting, value: Json): Json {
  if (typeof value !== 'number' || value <= 0 || !('minimum' in setting || 'maximum' in setting)) return value;
  if (setting.type === 'integer' && !Number.isInteger(value)) return value;
  return Math.min(setting.maximum ?? Infinity, Math.max(setting.least ?? setting.minimum ?? 0, value));
}

/** @throws InputError for a value that does not fit */
function givenOptions(flags: MaelstromOptions, warn: (text: string) => void): JsonObject {
  const texts: { readonly [name: string]: unknown } = { ...flags, nodes: namesOf(flags) };
  const settings: { readonly [name: string]: Setting } = maelstromSettings;
  const entries = Object.entries(readers).flatMap(([name, read]) => {
    const text = texts[name];
    if (typeof text !== 'string') return [];
    const key = name === 'nodes' ? 'names' : name === 'concurrency' && /\dn$/.test(text) ? 'clientsPerNode' : name;
    const value = name === 'availability' ? read(text) : nearestAllowed(settings[key]!, read(text));
    if (typeof value === 'number' && value !== read(text)) {
      const used =
        settings[key]!.type === 'duration' ? writeDuration(value) : `${value}${key === 'clientsPerNode' ? 'n' : ''}`;
      warn(`${flagOf(name)} ${text} is beyond what Netsplit simulates, so the test runs with ${used}`);
    }
    const misfit = validateSetting(settings[key]!, value, flagOf(name), null);
    if (misfit) throw refusal(misfit);
    return [[key, value] as const];
  });
  return writtenSettings(maelstromSettings, Object.fromEntries(entries));
}

function challengeOf(name: string): Challenge {
  const known = CHALLENGES.find((candidate) => candidate === name.toLowerCase());
  if (known) return challenges[known];
  throw new CommandError('--challenge is {name}; there are: {known}', { name: shown(name), known: CHALLENGES });
}

/** A flag replaces the challenge's option. The thresholds hold only for the challenge as it is. */
export function optionsOf(flags: MaelstromOptions, warn: (text: string) => void): Challenge {
  const given = givenOptions(flags, warn);
  if (flags.challenge === undefined) return { options: given };
  const { options, below } = challengeOf(flags.challenge);
  const free = ['topology', 'services'];
  const changed = Object.keys(given).filter((key) => !free.includes(key) && !isSameJson(given[key], options[key]));
  if (below && changed.length > 0) {
    warn(`the thresholds of challenge ${flags.challenge} are not judged, because other flags change the test`);
  }
  return {
    options: { ...omitted(options, 'names' in given ? ['nodeCount'] : []), ...given },
    ...(below && changed.length === 0 && { below }),
  };
}

/** Web pages turn two hyphens into a dash. */
export function dashWarnings(args: readonly string[]): readonly string[] {
  return args.flatMap((argument) => {
    const name = /^-?[\u2010-\u2015\u2212]+-*(\w.*)$/.exec(argument)?.[1];
    if (name === undefined) return [];
    const meant = `${name.length === 1 ? '-' : '--'}${name}`;
    return `${shown(argument)} begins with a dash (–) instead of hyphens, so it is no flag: as in Maelstrom, it only goes to the node as an argument. Write ${meant}`;
  });
}
