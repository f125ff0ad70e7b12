/** Accessors through which checks and charts read the states and settings of clients, balancers and servers. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { balance } from './protocol.ts';
import type { Config, State } from './state.ts';

/** The protocol's state at a node; undefined while the node is down. */
export function stateAt(worldView: WorldView, node: NodeId): State | undefined {
  return stateOf(balance, worldView, node);
}

export function configAt(worldView: WorldView, node: NodeId): Config | undefined {
  return configOf(balance, worldView, node);
}

/** The settings of the first node that runs this protocol, assumed to hold for all nodes; null if no node runs it. */
export function commonConfig(worldView: WorldView): Config | null {
  for (const node of worldView.nodes) {
    const config = configAt(worldView, node);
    if (config) return config;
  }
  return null;
}
