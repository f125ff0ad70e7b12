/** A part of a system as somebody has described it, and what follows from that alone. */
import type { NoteArgs } from '../../../core/model/event.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { numbered } from '../../shared/scenarios/topology.ts';
import { partKinds, type Arrow, type KindName } from './kinds.ts';

/** `settings` has only what was given, each value valid by the kind's declaration. */
export type Part = { readonly name: string; readonly is: KindName; readonly settings: JsonObject } & {
  readonly [arrow in Arrow]?: readonly string[];
};

/** Something about a part. `at` is the arrow or setting concerned, and `key` a text in `workers/io/text/`. */
export type Remark<Key extends string> = {
  readonly part: string;
  readonly at: string | null;
  readonly key: Key;
  readonly args: NoteArgs;
};

export function settingOf({ is, settings }: Part, name: string): Json | undefined {
  return settings[name] ?? presetFor({ is, settings })[name] ?? partKinds[is].settings[name]?.default;
}

/** The defaults that the part has from its `like`. */
function presetFor({ is, settings: { like } }: Pick<Part, 'is' | 'settings'>): JsonObject {
  return (typeof like === 'string' && partKinds[is].settings['like']?.presets?.[like]) || {};
}

export function numberOf(part: Part, name: string): number {
  return Number(settingOf(part, name));
}

/** The share of a part's requests that make the call at this place of its `calls`. */
export function shareOf(part: Part, at: number): number {
  return Number([settingOf(part, 'callShares')].flat()[at] ?? 1);
}

/** The part's settings with its kind's defaults, as far as a protocol has settings of these names. */
export function settingsFor(part: Part, declared: { readonly [name: string]: { readonly default: Json } }): JsonObject {
  const names = Object.keys(partKinds[part.is].settings).sort();
  const differs = (name: string): boolean =>
    Object.hasOwn(declared, name) && (settingOf(part, name) !== declared[name]!.default || name in presetFor(part));
  return Object.fromEntries(names.filter(differs).map((name) => [name, settingOf(part, name)!]));
}

/** One instance has the part's name, and several have numbers: `api-1`, `api-2`. */
export function instancesOf(part: Part): readonly NodeId[] {
  const count = Number(settingOf(part, 'count') ?? settingOf(part, 'brokers') ?? 1);
  return count === 1 ? [part.name] : numbered(`${part.name}-`, count);
}

export function isReplicated(part: Part): boolean {
  return part.is === 'database' && numberOf(part, 'count') > 1;
}

export function monitorOf(part: Part): NodeId | null {
  return isReplicated(part) && settingOf(part, 'failover') === true ? `${part.name}-monitor` : null;
}

export function nodesOfPart(part: Part): readonly NodeId[] {
  const monitor = monitorOf(part);
  return monitor === null ? instancesOf(part) : [...instancesOf(part), monitor];
}

/** The end of an arrow: `orders`, or `bus/orders` with a topic. */
export function endOf(text: string): { readonly part: string; readonly topic: string | null } {
  const slash = text.indexOf('/');
  return slash < 0 ? { part: text, topic: null } : { part: text.slice(0, slash), topic: text.slice(slash + 1) };
}

/** The parts at which a part's arrows of one kind end, each once. */
export function endsOf(parts: readonly Part[], from: Part, arrow: Arrow): readonly Part[] {
  const names = new Set((from[arrow] ?? []).map((text) => endOf(text).part));
  return [...names].flatMap((name) => parts.find((part) => part.name === name) ?? []);
}

export function groupOf(part: Part): string {
  const group = settingOf(part, 'group');
  return typeof group === 'string' && group !== '' ? group : part.name;
}
