/** What the scenarios of members that gossip share. */
import type { Intervention } from '../../../core/model/intervention.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { ParameterDraft } from '../../../core/model/parameter.ts';
import type { Scenario, ScenarioText, WorkloadRequest } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { LinkDirection, NodeId } from '../../../core/model/topology.ts';
import { meshOf } from '../../consensus/scenarios/build.ts';
import { nodesOf, scenarioOf } from '../../shared/scenarios/builder.ts';
import { gossipSettings } from '../gossip/settings.ts';

type Draft = {
  readonly id: string;
  readonly en: ScenarioText;
  readonly zh: ScenarioText;
  readonly members: number;
  readonly config?: JsonObject;
  /** Settings that can be chosen before a run, by their names; or more than that. */
  readonly parameters: readonly (keyof typeof gossipSettings | ParameterDraft)[];
  readonly direction?: Partial<LinkDirection>;
  readonly workload?: readonly {
    readonly time: number;
    readonly node: NodeId;
    readonly request: WorkloadRequest['request'];
  }[];
} & Partial<Pick<Scenario, 'seed' | 'interventions' | 'horizon' | 'opening'>>;

const namesOf = (members: number): readonly NodeId[] => Array.from({ length: members }, (_item, at) => `m${at + 1}`);

/** Nothing that others send reaches this member, which runs and can send. */
export function deafen(members: number, deaf: NodeId): Intervention {
  const links = meshOf(namesOf(members)).filter(({ ends }) => ends.includes(deaf));
  return { kind: 'partition', cuts: links.map(({ id, ends: [a, b] }) => ({ link: id, from: a === deaf ? b : a })) };
}

/** It hears again. */
export function undeafen(members: number, deaf: NodeId): Intervention {
  return {
    kind: 'heal',
    links: meshOf(namesOf(members))
      .filter(({ ends }) => ends.includes(deaf))
      .map(({ id }) => id),
  };
}

/** Members `m1` to `mN`, each of which can reach each. */
export function gossipScenario({
  id,
  en,
  zh,
  members,
  config = {},
  parameters,
  direction,
  workload = [],
  ...rest
}: Draft): Scenario {
  const nodes = namesOf(members);
  const links = meshOf(nodes, { latency: 20 * MILLISECOND, jitter: 10 * MILLISECOND, ...direction });
  const drafts = parameters.map((draft): ParameterDraft =>
    typeof draft === 'string' ? { sets: [{ protocol: 'gossip', config: draft }] } : draft,
  );
  return scenarioOf(
    {
      id,
      family: 'coordination',
      text: { en, zh },
      topology: { nodes: nodesOf(nodes), links },
      processes: [{ protocol: 'gossip', nodes: 'all', config }],
      parameters: drafts,
      workload: workload.map((each) => ({ ...each, process: 'gossip' })),
      ...rest,
    },
    new Map([['gossip', gossipSettings]]),
  );
}
