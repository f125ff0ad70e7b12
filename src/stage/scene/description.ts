import type { NodeId } from '../../../workers/core/model/topology.ts';

/** What the legend and other text around the stage need to know about the drawing. */
export type StageDescription = {
  /** Whether versioned items spread through the network. */
  readonly spreads: boolean;
  /** The root of the tree that is drawn heavy. */
  readonly root: NodeId | null;
  readonly empty: boolean;
  /** Whether the nodes form a cluster that decides by majority. */
  readonly cluster: boolean;
  /** Whether a search is drawn step by step. */
  readonly searches: boolean;
  /** Whether the gossip overlay is in use. */
  readonly hasGossip: boolean;
  /** Whether there are arrows between nodes. */
  readonly hasArrows: boolean;
  /** Whether nodes are laid out in columns, with lanes between them. */
  readonly hasLanes: boolean;
  /** Whether the user has moved neither the view nor a node. */
  readonly isFitted: boolean;
};

/** Reports the description whenever it changes. */
export function describer(described: (description: StageDescription) => void): typeof described {
  let last = '';
  return (description) => {
    const next = JSON.stringify(description);
    if (next !== last) described(description);
    last = next;
  };
}
