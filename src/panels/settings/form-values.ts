/** The values of the settings form, and the request made from them. Pure. */
import type { BranchEdit, OpenRequest, Problem } from '../../../workers/service/contract.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import type { Parameter, Scenario } from '../../../workers/core/model/scenario.ts';
import { misfit } from '../controls/values.ts';
import { comparedParameters } from '../../run/settings/compared.ts';
import { parseFieldValue, showValue } from '../../run/settings/values.ts';
import { readCount } from '../../../workers/core/model/quantity.ts';

/** The fields' texts, by parameter name. */
export type FormValues = { readonly [name: string]: string };

/** Why the scenario does not run, and the invalid parameter, if any. */
export type FormError = { readonly problem: Problem; readonly parameter: string | null };

/** A scenario's parameter values as field texts, with the overrides in `over`. */
export function formValuesOf({ parameters }: Pick<Scenario, 'parameters'>, over: JsonObject = {}): FormValues {
  return Object.fromEntries(
    parameters.map((parameter) => [parameter.name, showValue(parameter, over[parameter.name] ?? parameter.default)]),
  );
}

/**
 * A run's default form values, from its scenario.
 * @param original the scenario before any setting was changed
 * @param letter which of two runs; run B takes the compared values from the scenario
 */
export function defaultFormValues(scenario: Scenario, original: Scenario, letter: 'A' | 'B' | null): FormValues {
  return { ...formValuesOf(scenario), ...formValuesOf(original, letter === 'B' ? original.opening.beside : {}) };
}

/** Whether two texts are the same value: `5,1` is `5, 1`. */
export function isSame(parameter: Parameter, one: FormValues, other: FormValues): boolean {
  const [first, second] = [one, other].map((typed) =>
    JSON.stringify(parseFieldValue(parameter, typed[parameter.name] ?? '')),
  );
  return first === second;
}

export function requestOf(scenario: Scenario, seed: string, typed: FormValues): OpenRequest {
  // Disabled rules are passed separately, so clear the old ones, which may be enabled again.
  return {
    scenario: { ...scenario, bugs: [] },
    seed: readCount(seed) ?? Number.NaN,
    set: changedValues(scenario, typed),
  };
}

/** A request as an edit of the open run, which keeps its actions. Null if it restores a rule or sets a trace. */
export function editOf(scenario: Scenario, request: OpenRequest): BranchEdit | 'unchanged' | null {
  const { set = {}, bugs = [], seed = scenario.seed } = request;
  const hasTrace = scenario.parameters.some(({ name, type }) => type === 'trace' && name in set);
  if (hasTrace || scenario.bugs.some((bug) => !bugs.includes(bug))) return null;
  const added = bugs.filter((bug) => !scenario.bugs.includes(bug));
  const reseeded = seed !== scenario.seed && { seed };
  if (!reseeded && Object.keys(set).length + added.length === 0) return 'unchanged';
  return { kind: 'draw', do: { kind: 'settings', set, bugs: added, ...reseeded, replacesLive: true } };
}

/** What a request changes in the run beside: all but the settings in which the two may differ. */
export function editsBeside(scenario: Scenario, { set = {}, ...request }: OpenRequest): BranchEdit[] {
  const compared = comparedParameters(scenario);
  const common = Object.entries(set).filter(([name]) => !compared.includes(name));
  const edit = editOf(scenario, { ...request, set: Object.fromEntries(common) });
  return edit && edit !== 'unchanged' ? [edit] : [];
}

/** The typed values that differ from the scenario as it was opened, with the overrides in `over`. */
export function changedValues(
  scenario: Pick<Scenario, 'parameters'>,
  typed: FormValues,
  over?: JsonObject,
): JsonObject {
  const before = formValuesOf(scenario, over);
  const differing = scenario.parameters.filter((parameter) => !isSame(parameter, typed, before));
  return Object.fromEntries(differing.map((each) => [each.name, parseFieldValue(each, typed[each.name] ?? '')]));
}

/**
 * The first invalid value, naming its setting by its label.
 * @param names the parameters' labels
 */
export function misfitOf(
  scenario: Pick<Scenario, 'parameters'>,
  typed: FormValues,
  names: ReadonlyMap<string, string>,
): FormError | null {
  const set = changedValues(scenario, typed);
  for (const parameter of scenario.parameters) {
    const value = set[parameter.name];
    // A trace is validated by the worker.
    if (value === undefined || parameter.type === 'trace') continue;
    const problem = misfit(parameter, value, names.get(parameter.name) ?? parameter.name);
    if (problem) return { problem, parameter: parameter.name };
  }
  return null;
}

/** Converts the simulator's refusal into a form error. */
export function refusedBy(problem: Problem): FormError {
  const { name } = problem.args;
  return { problem, parameter: typeof name === 'string' ? name : null };
}
