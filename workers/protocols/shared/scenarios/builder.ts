/** What the built-in scenarios of all families are made of. */
import type { AddressedIntervention, Intervention } from '../../../core/model/intervention.ts';
import { parametersOf, type ParameterDraft } from '../../../core/model/parameter.ts';
import { SCENARIO_VERSION, type Scenario } from '../../../core/model/scenario.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import {
  DEFAULT_DETECTION,
  defaultDirection,
  type LinkDirection,
  type LinkSpec,
  type NodeId,
  type NodeSpec,
} from '../../../core/model/topology.ts';

export type ScenarioDraft = Pick<Scenario, 'id' | 'family' | 'text' | 'topology' | 'processes'> & {
  readonly parameters?: readonly ParameterDraft[];
} & Partial<Omit<Scenario, 'parameters'>>;

/**
 * A scenario with what most of them have.
 * @param settings of the protocols that its parameters set, by their names
 */
export function scenarioOf(
  { parameters = [], ...draft }: ScenarioDraft,
  settings: ReadonlyMap<string, Settings>,
): Scenario {
  return {
    version: SCENARIO_VERSION,
    seed: 1,
    parameters: parametersOf(parameters, draft.processes, settings),
    workload: [],
    interventions: [],
    bugs: [],
    ttl: 64,
    horizon: 10 * SECOND,
    opening: { time: 0, speed: 'even' },
    ...draft,
  };
}

/** Nodes that are called by their ids. */
export function nodesOf(ids: readonly NodeId[]): readonly NodeSpec[] {
  return ids.map((id) => ({ id, label: id }));
}

/** A link that is alike in both directions. Its id names its ends: `DNVR-KSCY`. */
export function link(a: NodeId, b: NodeId, direction: Partial<LinkDirection> = {}): LinkSpec {
  const full = { ...defaultDirection, ...direction };
  return { id: `${a}-${b}`, ends: [a, b], directions: [full, full], detection: DEFAULT_DETECTION };
}

/** Something that the scenario itself does. */
export function happens(id: string, time: Nanoseconds, what: Intervention): AddressedIntervention {
  return { id, at: { time, done: 0, order: 0 }, do: what };
}
