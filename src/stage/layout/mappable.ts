import type { GeographicPosition, NodeSpec } from '../../../workers/core/model/topology.ts';

/**
 * A file's positions are used if at least this fraction of the nodes has one. The others go beside their neighbours.
 */
export const PLACED_SHARE = 0.6;

/** A network's geographic positions, if they make a map: enough of them, and not all the same. */
export function mappable(nodes: readonly NodeSpec[]): readonly GeographicPosition[] | null {
  const positions = nodes.flatMap((node) => (node.position ? [node.position] : []));
  const places = new Set(positions.map(({ longitude, latitude }) => `${longitude} ${latitude}`));
  return places.size >= 2 && positions.length >= nodes.length * PLACED_SHARE ? positions : null;
}
