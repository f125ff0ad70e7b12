import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { BranchId } from '../../../workers/service/contract.ts';
import { factsOfBranch, findBranch, interventionsOf } from './branches.ts';
import type { Frame, SessionState } from './types.ts';
import type { NodeId, Topology } from '../../../workers/core/model/topology.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { DeclaredScenario } from '../../../workers/io/members/membership.ts';
import { originalOf } from '../../../workers/core/model/members.ts';
import { lookUp } from '../../../workers/core/util/names.ts';

/** A branch as a scenario of its own, which another worker can run: the user's actions are among its interventions. */
export function scenarioOfBranch({ branches, info }: SessionState, branch: BranchId): Scenario {
  const { scenario } = factsOfBranch(branches, branch) ?? info;
  return { ...scenario, interventions: findBranch(branches, branch)!.interventions };
}

/** The nodes and links of a frame as a topology. Links that are cut are included. */
export function topologyOfFrame({ nodes, links }: Pick<Frame, 'nodes' | 'links'>): Topology {
  return {
    nodes: nodes.map(({ spec }) => spec),
    links: links.map(({ spec, state: { directions } }) => ({ ...spec, directions })),
  };
}

export const declaredScenarioOf = (state: SessionState): DeclaredScenario => ({
  ...scenarioOfBranch(state, state.branch),
  appearanceOf,
});

/** The name of a node's part; for an instance that has joined, its original's part. Outside a system, the node's id. */
export function partOf(node: NodeId, state: SessionState): string {
  return lookUp(state.info.parts, originalOf(node, interventionsOf(state))) ?? node;
}
