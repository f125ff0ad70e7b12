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

/** Whether the user has done more than set the parameters that a rerun starts from. */
export function hasActionsToKeep(session: Session): boolean {
  const state = session.store.getState();
  const { scenario } = state.info;
  const scripted = new Set(scenario.interventions.map(({ id }) => id));
  const taken = setByHand(session);
  const isTaken = (each: AddressedIntervention) =>
    Object.keys(parametersSet(scenario, [each])).some((name) => name in taken);
  return interventionsOf(state).some((each) => !scripted.has(each.id) && !isTaken(each));
}
