/** The settings that a task allows, and their limits. */
import type { Permission } from '../../core/model/presentation/lesson.ts';
import type { Parameter } from '../../core/model/scenario.ts';
import { writeDuration } from '../../core/model/time.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';
import { parameterOf } from '../../io/scenarios/settings.ts';
import { declaring, presentValue } from '../../io/scenarios/short/source.ts';
import { InputError, shown } from '../../io/text/input-error.ts';
import type { LessonRun } from './moments.ts';

/** The value that all links share, if any. */
function valueOfLinks({ links }: Topology, key: string): Json {
  const values = new Set(links.flatMap(({ directions }) => directions.map((direction: JsonObject) => direction[key])));
  return values.size === 1 ? ([...values][0] ?? null) : null;
}

/** A setting whose default is the value in the lesson's run; null where the run has no single value. */
export function settingIn({ scenario, registry }: LessonRun, name: string): Parameter {
  const parameter = parameterOf(declaring(scenario, [name], registry), name);
  if (scenario.parameters.includes(parameter)) return parameter;
  const linkKey = /^links\.(\w+)$/.exec(name)?.[1];
  const present = linkKey ? valueOfLinks(scenario.topology, linkKey) : presentValue(scenario, name, registry);
  return { ...parameter, default: present };
}

/**
 * A limit also holds for a setting that the learner leaves alone: eight servers are not "at most five".
 * @throws InputError for a setting that the task does not allow, or one above its limit
 */
export function checkSettings(set: JsonObject, allow: readonly Permission[], run: LessonRun): void {
  const allowed = allow.filter((permission) => permission.kind === 'setting');
  const other = Object.keys(set).find((name) => !allowed.some((permission) => permission.name === name));
  if (other !== undefined) throw new InputError('lesson.setting', { name: shown(other) });
  for (const { name, max } of allowed) {
    if (max === undefined) continue;
    const { default: present, type, list } = settingIn(run, name);
    const value = set[name] ?? present;
    const amount = Array.isArray(value) ? value.length : value;
    if (amount === null || (typeof amount === 'number' && amount <= max)) continue;
    throw new InputError('lesson.setting-max', {
      name,
      maximum: type === 'duration' && !list ? writeDuration(max) : max,
    });
  }
}
