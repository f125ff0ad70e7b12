/** Decides in which settings two side-by-side runs may differ; all other changes apply to both runs. Pure. */
import type { Control } from '../../../workers/core/model/presentation/control.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Json, JsonObject } from '../../../workers/core/util/json.ts';
import type { Parameter, Scenario } from '../../../workers/core/model/scenario.ts';
import { controlsOf, namingControl } from './catalogue.ts';

/** The name of the config field that lists the nodes to which a change of this control's setting is sent. */
function toldOf({ at, to }: Control): string | null {
  return to ?? at;
}

/**
 * The settings of a protocol that may differ between two compared runs. Lists of nodes, such as the failing or draining
 * servers, are excluded: changing those affects both runs.
 */
function comparedIn(scenario: Scenario, process: string): readonly string[] {
  const naming = namingControl(scenario);
  if (naming?.protocol !== process) return [];
  return controlsOf(scenario, process).flatMap((control) =>
    toldOf(control) === toldOf(naming.control) && !control.members ? [control.setting] : [],
  );
}

/**
 * Whether an intervention changes only settings in which two side-by-side runs may differ, and so is applied to only
 * one of the runs.
 */
export function appliesToOneRun(action: Intervention, scenario: Scenario): boolean {
  if (action.kind !== 'configure') return false;
  if (!namingControl(scenario)) return true;
  const compared = comparedIn(scenario, action.process);
  return Object.keys(action.set).every((setting) => compared.includes(setting));
}

/**
 * The names of the settings that differ between two compared runs, except those already shown in the runs' names.
 * @param settings the settings of this run and of the other run
 */
export function differingSettings(
  scenario: Scenario,
  [own, other]: readonly [JsonObject, JsonObject],
): readonly string[] {
  const naming = namingControl(scenario);
  if (!naming) return [];
  const { protocol, control } = naming;
  const said = new Set([
    control.setting,
    ...controlsOf(scenario, protocol).flatMap(({ setting, beside }) => (beside ? [setting] : [])),
  ]);
  return [...new Set(comparedIn(scenario, protocol))].filter(
    (setting) => !said.has(setting) && JSON.stringify(own[setting]) !== JSON.stringify(other[setting]),
  );
}

/**
 * The scenario parameters whose values differ between two compared runs, for naming the runs and listing their
 * differences.
 * @param values the parameter values of this run and of the other run
 */
export function differingParameters(
  { parameters }: Pick<Scenario, 'parameters'>,
  [own, other]: readonly [JsonObject, JsonObject],
): readonly Parameter[] {
  return parameters.filter(({ name }) => name in other && JSON.stringify(own[name]) !== JSON.stringify(other[name]));
}

/** The names of the scenario parameters in which two side-by-side runs may differ. */
export function comparedParameters(scenario: Scenario): readonly string[] {
  const naming = namingControl(scenario);
  if (!naming) return scenario.parameters.map(({ name }) => name);
  const compared = comparedIn(scenario, naming.protocol);
  return scenario.parameters.flatMap(({ name, sets }) =>
    sets.some(({ protocol, config }) => protocol === naming.protocol && compared.includes(config)) ? [name] : [],
  );
}

/** The values of a scenario's parameters. */
export function parameterValues(scenario: Pick<Scenario, 'parameters'>): JsonObject {
  return Object.fromEntries(scenario.parameters.map(({ name, default: value }): [string, Json] => [name, value]));
}
