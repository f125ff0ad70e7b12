/** What checks and charts see of clients, balancers and servers. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Config, State } from './state.ts';

/** Undefined while the node is down. */
export function stateAt(worldView: WorldView, node: NodeId): State | undefined {
  return worldView.state(node, 'balance') as State | undefined;
}

export function configAt(worldView: WorldView, node: NodeId): Config | undefined {
  return worldView.config(node, 'balance') as Config | undefined;
}

/** The settings as the first node has them; null in a network without nodes. */
export function configOf(worldView: WorldView): Config | null {
  for (const node of worldView.nodes) {
    const config = configAt(worldView, node);
    if (config) return config;
  }
  return null;
}
