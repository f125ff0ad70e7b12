import type { JsonObject } from '../../../core/util/json.ts';
import { LINKS, type linkSettings, type ParameterDraft } from '../../../core/model/parameter.ts';
import type { ProcessSpec, Scenario, ScenarioText } from '../../../core/model/scenario.ts';
import type { LinkSpec, NodeId, NodeSpec } from '../../../core/model/topology.ts';
import { scenarioOf } from '../../shared/scenarios/builder.ts';
import { patternsSettings } from '../patterns/settings.ts';

export { link } from '../../shared/scenarios/builder.ts';

export function nodesOf(...ids: readonly NodeId[]): readonly NodeSpec[] {
  return ids.map((id) => ({ id, label: id }));
}

/** Nodes with their places in the picture. */
export function placed(...nodes: readonly (readonly [id: NodeId, x: number, y: number])[]): readonly NodeSpec[] {
  return nodes.map(([id, x, y]) => ({ id, label: id, drawn: { x, y } }));
}

type Draft = {
  readonly id: string;
  readonly en: ScenarioText;
  readonly zh: ScenarioText;
  readonly nodes: readonly NodeSpec[];
  readonly links: readonly LinkSpec[];
  readonly config: JsonObject;
  /** Settings that can be chosen before a run. */
  readonly parameters: readonly (keyof typeof patternsSettings)[];
  /** Quantities of all links, which are alike. */
  readonly quantities?: readonly (keyof typeof linkSettings)[];
} & Partial<Pick<Scenario, 'seed' | 'interventions' | 'horizon' | 'opening'>>;

/** A scenario in which programs send each other messages, with what most of them share. */
export function patternsScenario({
  id,
  en,
  zh,
  nodes,
  links,
  config,
  parameters,
  quantities = [],
  ...rest
}: Draft): Scenario {
  const processes: readonly ProcessSpec[] = [{ protocol: 'patterns', nodes: 'all', config }];
  const drafts: readonly ParameterDraft[] = [
    ...parameters.map((name) => ({ sets: [{ protocol: 'patterns', config: name }] })),
    ...quantities.map((name) => ({
      sets: [{ protocol: LINKS, config: name }],
      default: links[0]!.directions[0][name],
    })),
  ];
  return scenarioOf(
    {
      id,
      family: 'message',
      text: { en, zh },
      topology: { nodes, links },
      processes,
      parameters: drafts,
      opening: { time: 0, speed: 0.01 },
      ...rest,
    },
    new Map([['patterns', patternsSettings]]),
  );
}
