import type { NodeId, Topology } from '../../../workers/core/model/topology.ts';
import type { Point } from '../layout/geometry.ts';
import { layOut, placeBesideNeighbours } from '../layout/layout.ts';

/** A new node stands this far from its neighbours (layout units). */
const BESIDE = 120;

/** `anew`: most nodes are new, so all have been laid out. */
export type ListPlacement = { readonly places: ReadonlyMap<NodeId, Point>; readonly anew: boolean };

/**
 * Where the nodes of a typed list go. They count as put by hand, so that a link and a second run show the same picture.
 * @param positions may still hold those of nodes that are gone, whose ids are given out again
 */
export async function placesFor(
  before: Topology,
  { nodes, links }: Topology,
  positions: ReadonlyMap<NodeId, Point>,
): Promise<ListPlacement> {
  const ids = nodes.map(({ id }) => id);
  const kept = new Map(
    [...positions].filter(([id]) => ids.includes(id) && before.nodes.some((node) => node.id === id)),
  );
  if (kept.size < nodes.length / 2) {
    return new Promise(
      (resolve) => void layOut(nodes, links, (layout) => resolve({ places: layout.positions, anew: true })),
    );
  }
  const places = new Map(kept);
  placeBesideNeighbours(ids, links, places, BESIDE);
  return { places: new Map([...places].filter(([id]) => !kept.has(id))), anew: false };
}
