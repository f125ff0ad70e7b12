/** The settings that a task allows, and their limits. */
import { LINKS } from '../../core/model/parameter.ts';
import type { Permission } from '../../core/model/presentation/lesson.ts';
import type { Parameter } from '../../core/model/scenario.ts';
import { writeDuration } from '../../core/model/time.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';
import { linkOfCost } from '../../io/scenarios/general-settings.ts';
import { findParameter } from '../../io/scenarios/settings.ts';
import { declaring, presentValue } from '../../io/scenarios/short/source.ts';
import { fileError } from '../../io/text/file-error.ts';
import { shown } from '../../io/text/input-error.ts';
import type { Runnable } from '../runs/run.ts';

const linkKeyOf = (name: string): string | undefined => /^links\.(\w+)$/.exec(name)?.[1];

/** The different values that the links have; none for a key that is no value of a link, such as `shape`. */
function valuesOfLinks({ links }: Topology, key: string): readonly Json[] {
  // A direction leaves out a `reordering` of 0.
  const omitted = key === 'reordering' ? 0 : [];
  const directions = links.flatMap((link): readonly JsonObject[] => link.directions);
  return [...new Set(directions.flatMap((direction) => direction[key] ?? omitted))];
}

/** A setting whose default is the value in the lesson's run; null where the run has no single value. */
export function settingIn({ scenario, registry }: Runnable, name: string): Parameter {
  const parameter = findParameter(declaring(scenario, [name], registry), name);
  if (scenario.parameters.includes(parameter) || linkOfCost(scenario.topology, name)) return parameter;
  const linkKey = linkKeyOf(name);
  if (!linkKey) return { ...parameter, default: presentValue(scenario, name, registry) };
  const values = valuesOfLinks(scenario.topology, linkKey);
  return { ...parameter, default: values.length === 1 ? values[0]! : null };
}

const isBandwidth = ({ name, sets }: Parameter): boolean =>
  /^links\.(\w+\.)?bandwidth$/.test(name) ||
  sets.some(({ protocol, config }) => protocol === LINKS && config === 'bandwidth');

/** @throws InputError for a value above the limit, or an unknown one (null) */
function checkLimit(parameter: Parameter, value: Json, max: number): void {
  const { name, type, list } = parameter;
  const maximum = type === 'duration' && !list ? writeDuration(max) : max;
  if (value === null) throw fileError('lesson.setting-needed', { name, maximum });
  if (value === 0 && isBandwidth(parameter)) throw fileError('lesson.setting-unlimited', { name, maximum });
  const amount = Array.isArray(value) ? value.length : value;
  if (typeof amount !== 'number' || amount > max) {
    throw fileError(Array.isArray(value) ? 'lesson.setting-entries' : 'lesson.setting-max', { name, maximum });
  }
}

const settingsOf = (allow: readonly Permission[]) => allow.filter((permission) => permission.kind === 'setting');

/** @throws InputError for a setting that the task does not allow, or one above its limit */
export function checkSettings(set: JsonObject, allow: readonly Permission[], run: Runnable): void {
  const allowed = settingsOf(allow);
  const other = Object.keys(set).find((name) => !allowed.some((permission) => permission.name === name));
  if (other !== undefined) throw fileError('lesson.setting', { name: shown(other) });
  for (const { name, max } of allowed) {
    if (max !== undefined && Object.hasOwn(set, name)) checkLimit(settingIn(run, name), set[name]!, max);
  }
}

/**
 * A limit also holds for a setting that the learner leaves alone: eight servers are not "at most five".
 * @param run with the learner's settings, since one setting can change another, as `load` does with `rate`
 * @throws InputError for a setting above its limit, or one without a single value in the run
 */
export function checkUnchangedSettings(set: JsonObject, allow: readonly Permission[], run: Runnable): void {
  for (const { name, max } of settingsOf(allow)) {
    if (max === undefined || Object.hasOwn(set, name)) continue;
    const parameter = settingIn(run, name);
    const linkKey = linkKeyOf(name);
    const ofLinks = linkKey ? valuesOfLinks(run.scenario.topology, linkKey) : [];
    for (const value of ofLinks.length > 0 ? ofLinks : [parameter.default]) checkLimit(parameter, value, max);
  }
}
