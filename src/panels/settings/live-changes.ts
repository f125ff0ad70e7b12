/** Settings that the user changed during a run. A rerun starts from them. */
import type { AddressedIntervention } from '../../../workers/core/model/intervention.ts';
import type { Json, JsonObject } from '../../../workers/core/util/json.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { controlsOf } from '../../run/settings/catalogue.ts';
import { doneAt, nodesUnderKey, currentSettings, USUAL } from '../../run/settings/settings.ts';
import { findBranch } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';

type Scope = Pick<Scenario, 'parameters' | 'processes' | 'interventions'>;

/** The latest value that these actions gave each parameter. The scenario's own interventions run again anyway. */
export function parametersSet(scenario: Scope, done: readonly AddressedIntervention[]): JsonObject {
  const own = new Set(scenario.interventions.map(({ id }) => id));
  const byHand = done.filter(({ id, do: action }) => action.kind === 'configure' && !own.has(id));
  return Object.fromEntries(
    scenario.parameters.flatMap(({ name, sets }) => {
      const touched = ({ do: action }: AddressedIntervention) =>
        action.kind === 'configure' &&
        sets.find(({ protocol, config }) => protocol === action.process && config in action.set);
      const set = byHand.map(touched).findLast((found) => found);
      return set ? [[name, valueOf(scenario, byHand, set.protocol, set.config)]] : [];
    }),
  );
}

/**
 * The value that actions have given a setting. In a list with one value per node, each node was configured with only
 * its own value.
 */
function valueOf(scenario: Scope, actions: readonly AddressedIntervention[], protocol: string, setting: string): Json {
  const last = actions.findLast(
    ({ do: action }) => action.kind === 'configure' && action.process === protocol && setting in action.set,
  )?.do;
  const latest = last?.kind === 'configure' ? (last.set[setting] ?? null) : null;
  const key = controlsOf(scenario, protocol).find(
    (control) =>
      control.setting === setting && control.each !== undefined && control.at === control.each && !control.to,
  )?.each;
  if (key === undefined) return latest;
  const nodes = nodesUnderKey(currentSettings(scenario, actions, protocol, null), key);
  return nodes.map((node, place) => {
    const list = currentSettings(scenario, actions, protocol, node)[setting];
    return (Array.isArray(list) ? (list as readonly Json[])[place] : undefined) ?? USUAL;
  });
}

/** The values that the user has set up to the playhead, by parameter. */
export function setByHand({ store, player }: Session): JsonObject {
  const { info, branches, branch } = store.getState();
  const interventions = findBranch(branches, branch)?.interventions ?? [];
  return parametersSet(info.scenario, interventions.slice(0, doneAt(interventions, player.playhead, player.chunk())));
}

/** The user's actions, to repeat under new settings. Null if one of them would override a setting. */
export function listActionsToKeep({ store }: Session): readonly AddressedIntervention[] | null {
  const { info, branches, branch } = store.getState();
  const scripted = new Set(info.scenario.interventions.map(({ id }) => id));
  const own = findBranch(branches, branch)?.interventions.filter(({ id }) => !scripted.has(id)) ?? [];
  return own.some((each) => each.do.kind === 'configure') ? null : own;
}
