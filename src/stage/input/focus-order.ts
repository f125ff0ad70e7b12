import type { Frame } from '../../run/state/types.ts';
import { connectedComponents } from '../../run/frames/connection.ts';
import type { NodeMark, Scene } from '../scene/scene.ts';
import { centroid } from '../layout/geometry.ts';
import { intactLinks } from '../scene/islands.ts';

/**
 * The order in which nodes are read: island by island, each clockwise from the left around its middle; in lanes column
 * by column.
 */
export function readingOrder(scene: Scene, frame: Frame): readonly NodeMark[] {
  const nodes = scene.nodes.map(({ spec }) => spec.id);
  const parts = connectedComponents(nodes, intactLinks(frame.links));
  const order: NodeMark[] = [];
  for (const part of new Set(parts)) {
    const island = scene.nodes.filter((_node, at) => parts[at] === part);
    order.push(...(scene.lanes ? inColumns(island) : clockwise(island)));
  }
  return order;
}

function inColumns(nodes: readonly NodeMark[]): readonly NodeMark[] {
  return nodes.toSorted((a, b) => (a.kind.column ?? -1) - (b.kind.column ?? -1) || a.home.y - b.home.y);
}

function clockwise(nodes: readonly NodeMark[]): readonly NodeMark[] {
  const { x, y } = centroid(nodes.map(({ home }) => home));
  const turn = ({ home }: NodeMark): number => Math.atan2(home.y - y, home.x - x);
  return nodes.toSorted((a, b) => turn(a) - turn(b));
}
