/** Settings that the user changed during a run. A rerun starts from them. */
import type { AddressedIntervention } from '../../../workers/core/model/intervention.ts';
import { listIn, type Json, type JsonObject } from '../../../workers/core/util/json.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { controlsOf } from '../../run/settings/catalogue.ts';
import { doneAt, nodesUnderKey, currentSettings, USUAL } from '../../run/settings/settings.ts';
import { interventionsOf } from '../../run/state/branches.ts';
import type { Session } from '../../run/state/types.ts';

type Scope = Pick<Scenario, 'parameters' | 'processes' | 'interventions'>;

/** The latest value that these actions gave each parameter. The scenario's own interventions run again anyway. */
export function parametersSet(scenario: Scope, done: readonly AddressedIntervention[]): JsonObject {
  const own = new Set(scenario.interventions.map(({ id }) => id));
  const byHand = done.filter(({ id, do: action }) => action.kind === 'configure' && !own.has(id));
  const latestFirst = byHand.flatMap(({ do: action }) => (action.kind === 'configure' ? action : [])).reverse();
  return Object.fromEntries(
    scenario.parameters.flatMap(({ name, sets }) => {
      for (const action of latestFirst) {
        const set = sets.find(({ protocol, config }) => protocol === action.process && config in action.set);
        if (set) return [[name, valuesOfNodes(scenario, byHand, set.protocol, set.config) ?? action.set[set.config]!]];
      }
      return [];
    }),
  );
}

/** A list with one value per node, where each node was configured with only its own value. Null for other settings. */
function valuesOfNodes(
  scenario: Scope,
  actions: readonly AddressedIntervention[],
  protocol: string,
  setting: string,
): Json {
  const key = controlsOf(scenario, protocol).find(
    (control) =>
      control.setting === setting && control.each !== undefined && control.at === control.each && !control.to,
  )?.each;
  if (key === undefined) return null;
  const nodes = nodesUnderKey(currentSettings(scenario, actions, protocol, null), key);
  return nodes.map((node, place) => {
    const list = currentSettings(scenario, actions, protocol, node)[setting];
    return listIn(list)[place] ?? USUAL;
  });
}

/** The values that the user has set up to the playhead, by parameter. */
export function setByHand({ store, player }: Session): JsonObject {
  const state = store.getState();
  const all = interventionsOf(state);
  return parametersSet(state.info.scenario, all.slice(0, doneAt(all, player.playhead, player.chunk())));
}

/** The user's actions, to repeat under new settings. Null if one of them would override a setting. */
export function listActionsToKeep({ store }: Session): readonly AddressedIntervention[] | null {
  const state = store.getState();
  const scripted = new Set(state.info.scenario.interventions.map(({ id }) => id));
  const own = interventionsOf(state).filter(({ id }) => !scripted.has(id));
  return own.some((each) => each.do.kind === 'configure') ? null : own;
}
