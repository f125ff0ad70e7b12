import type { Json, JsonObject } from '../util/json.ts';
import { getOrInsert } from '../util/map.ts';
import type { Parameter, ProcessSpec } from './scenario.ts';
import { defaultsOf, type Range, type Settings } from './setting.ts';
import { DAY } from './time.ts';
import { defaultDirection } from './topology.ts';

/**
 * Used in place of a protocol name by a scenario parameter that changes a setting of every link, in both directions.
 */
export const LINKS = 'link';

/** The settings of links that a parameter can set. */
export const linkSettings = {
  latency: { type: 'duration', default: defaultDirection.latency, maximum: DAY },
  jitter: { type: 'duration', default: defaultDirection.jitter, maximum: DAY },
  bandwidth: { type: 'integer', default: defaultDirection.bandwidth, minimum: 0 },
  queue: { type: 'integer', default: defaultDirection.queue, minimum: 0, unit: 'bytes' },
  loss: { type: 'number', default: defaultDirection.loss, minimum: 0, maximum: 1 },
  duplication: { type: 'number', default: defaultDirection.duplication, minimum: 0, maximum: 1 },
  reordering: { type: 'number', default: 0, minimum: 0, maximum: 1 },
} as const satisfies Settings;

/**
 * A scenario parameter as its author writes it. Only `sets`, the protocol settings that it controls, is required. Name,
 * range and default are inherited from the first of those settings unless given here.
 */
export type ParameterDraft = Pick<Parameter, 'sets'> & Partial<Parameter>;

/**
 * The allowed values of a protocol's setting, for a scenario parameter to inherit; undefined if the setting is unknown
 * or structured.
 */
export function rangeOfSetting(settings: Settings | undefined, name: string): Range | undefined {
  const setting = settings?.[name];
  if (!setting || setting.type === 'object' || setting.type === 'variant' || setting.type === 'json') return undefined;
  const {
    default: _usual,
    bounds: _bounds,
    least: _least,
    fixed: _fixed,
    isAdded: _isAdded,
    limitsLoad: _limitsLoad,
    presets: _presets,
    follows: _follows,
    group: _group,
    partGroup: _partGroup,
    live: _live,
    filled: _filled,
    ...range
  } = setting;
  return range;
}

/**
 * Completes a parameter. Name, type and range default to those of the first setting in `sets`, and the value to the
 * process's configuration.
 * @param settings the declared settings, by protocol name
 * @param defaults by protocol name, as far as earlier drafts have needed them
 * @returns null if neither the draft nor a setting gives the parameter's type
 */
export function completeParameter(
  draft: ParameterDraft,
  processes: readonly ProcessSpec[],
  settings: ReadonlyMap<string, Settings>,
  defaults = new Map<string, JsonObject>(),
): Parameter | null {
  const [goes] = draft.sets;
  const own: Settings | undefined = goes && (goes.protocol === LINKS ? linkSettings : settings.get(goes.protocol));
  const range = draft.type === undefined ? goes && rangeOfSetting(own, goes.config) : { type: draft.type };
  const given = processes.find(({ protocol }) => protocol === goes?.protocol)?.config ?? {};
  const defaultsIn = (protocol: string) => getOrInsert(defaults, protocol, () => defaultsOf(own ?? {}, given));
  const value: Json | undefined =
    draft.default ?? (goes && (given[goes.config] ?? defaultsIn(goes.protocol)[goes.config]));
  const name = draft.name ?? goes?.config;
  return range && value !== undefined && name !== undefined ? { ...range, ...draft, name, default: value } : null;
}

/** Completes the parameters of a built-in scenario, and leaves out drafts whose type is unknown. */
export function completeParameters(
  drafts: readonly ParameterDraft[],
  processes: readonly ProcessSpec[],
  settings: ReadonlyMap<string, Settings>,
): readonly Parameter[] {
  const defaults = new Map<string, JsonObject>();
  return drafts.flatMap((draft) => completeParameter(draft, processes, settings, defaults) ?? []);
}
