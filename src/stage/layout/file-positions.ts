import type { NodeId, NodeSpec } from '../../../workers/core/model/topology.ts';
import { MAP_HEIGHT, MAP_WIDTH } from './geographic.ts';
import { boundsOf, type Point } from './geometry.ts';
import { PLACED_SHARE } from './mappable.ts';

/**
 * The node positions from a network's file, fitted to the sheet; null if too few nodes have one, or all have the same.
 */
export function positionsInFile(nodes: readonly NodeSpec[]): Map<NodeId, Point> | null {
  const points = nodes.flatMap(({ id, drawn }) => (drawn ? [{ id, ...drawn }] : []));
  if (points.length === 0 || points.length < nodes.length * PLACED_SHARE) return null;
  const { left, top, width, height } = boundsOf(points);
  const scale = Math.min(MAP_WIDTH / width, MAP_HEIGHT / height);
  if (!Number.isFinite(scale) || scale === 0) return null;
  return new Map(points.map(({ id, x, y }) => [id, { x: (x - left) * scale, y: (y - top) * scale }]));
}
