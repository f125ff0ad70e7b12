import type { Json } from '../util/json.ts';
import type { Parameter, ProcessSpec } from './scenario.ts';
import type { Range, Settings } from './setting.ts';
import { DAY } from './time.ts';
import { defaultDirection } from './topology.ts';

/** A parameter that names this instead of a protocol sets both directions of every link. */
export const LINKS = 'link';

/** What a parameter may set of them. */
export const linkSettings = {
  latency: { type: 'duration', default: defaultDirection.latency, maximum: DAY },
  jitter: { type: 'duration', default: defaultDirection.jitter, maximum: DAY },
  bandwidth: { type: 'integer', default: defaultDirection.bandwidth, minimum: 0 },
  queue: { type: 'integer', default: defaultDirection.queue, minimum: 0 },
  loss: { type: 'number', default: defaultDirection.loss, minimum: 0, maximum: 1 },
  duplication: { type: 'number', default: defaultDirection.duplication, minimum: 0, maximum: 1 },
} as const satisfies Settings;

/** A parameter as a scenario says it: which setting it sets, and what is to be otherwise than that setting has it. */
export type ParameterDraft = Pick<Parameter, 'sets'> & Partial<Parameter>;

/** What a setting may be, for a parameter that sets it; undefined where no parameter could. */
function rangeOf(settings: Settings | undefined, name: string): Range | undefined {
  const setting = settings?.[name];
  if (!setting || setting.type === 'object' || setting.type === 'variant' || setting.type === 'json') return undefined;
  const {
    default: _usual,
    bounds: _bounds,
    least: _least,
    fixed: _fixed,
    group: _group,
    live: _live,
    filled: _filled,
    ...range
  } = setting;
  return range;
}

/**
 * The whole parameter: it is called like the first setting that it sets, has its type and range, and begins with what
 * the process has there.
 * @param settings by the name of the protocol
 * @returns null where neither the draft nor a setting says of what type it is
 */
export function parameterOf(
  draft: ParameterDraft,
  processes: readonly ProcessSpec[],
  settings: ReadonlyMap<string, Settings>,
): Parameter | null {
  const [goes] = draft.sets;
  const own: Settings | undefined = goes && (goes.protocol === LINKS ? linkSettings : settings.get(goes.protocol));
  const range = draft.type === undefined ? goes && rangeOf(own, goes.config) : { type: draft.type };
  const now: Json | undefined =
    goes && processes.find(({ protocol }) => protocol === goes.protocol)?.config[goes.config];
  const value = draft.default ?? now ?? (goes && own?.[goes.config]?.default);
  const name = draft.name ?? goes?.config;
  return range && value !== undefined && name !== undefined ? { ...range, ...draft, name, default: value } : null;
}

/** The parameters of a built-in scenario. */
export function parametersOf(
  drafts: readonly ParameterDraft[],
  processes: readonly ProcessSpec[],
  settings: ReadonlyMap<string, Settings>,
): readonly Parameter[] {
  return drafts.map((draft) => parameterOf(draft, processes, settings)).filter((parameter) => parameter !== null);
}
