/** Repeats a run after its source was edited, so that a fixed algorithm meets the same faults. */
import type { Setup } from '../../core/kernel/world.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { InputError } from '../text/input-error.ts';
import { bugsOf, checkIntervention, namesOf } from './scenario.ts';
import { expansionOf } from './short/source.ts';

export type Rerun = {
  readonly scenario: Scenario;
  readonly interventions: readonly AddressedIntervention[];
  /** The number of interventions dropped because their target no longer exists. */
  readonly dropped: number;
};

function fits(
  added: AddressedIntervention,
  before: Rerun['interventions'],
  scenario: Scenario,
  registry: Registry,
): boolean {
  try {
    checkIntervention(added.do, namesOf(scenario, [...before, added], registry), '');
    return !before.some(({ id }) => id === added.id);
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

/** The overrides of the old source apply to the new one, unless the edit has changed that very value. */
export function rerun(before: Setup, after: Scenario, registry: Registry): Rerun {
  const declared = expansionOf(before.scenario, before.registry)?.scenario ?? after;
  const kept = <Key extends 'seed' | 'bugs' | 'horizon'>(key: Key): Scenario[Key] =>
    (isSameJson(declared[key], after[key]) ? before.scenario : after)[key];
  const switches = bugsOf(after, registry);
  const bugs = kept('bugs').filter((bug) => switches.includes(bug));
  const scenario = { ...after, seed: kept('seed'), horizon: kept('horizon'), bugs };
  const added = before.interventions.filter(({ id }) => !declared.interventions.some((own) => own.id === id));
  const interventions = [...after.interventions];
  for (const each of added) if (fits(each, interventions, scenario, registry)) interventions.push(each);
  return { scenario, interventions, dropped: after.interventions.length + added.length - interventions.length };
}
