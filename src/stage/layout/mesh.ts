import type { LinkSpec, NodeId, NodeSpec } from '../../../workers/core/model/topology.ts';
import type { Point } from './geometry.ts';
import { neighboursOf } from './neighbours.ts';

/** The smallest full mesh that is laid out on an oval, without clients and with clients. */
const MESH_MIN = 4;
const MESH_MIN_SERVED = 3;
/** The half height of a mesh's oval per node (layout units), and the ratio of its width to its height. */
const HALF_HEIGHT = 17;
const WIDER = 1.95;
/** The oval is tilted, so that no link is exactly vertical. */
const LEAN = 0.16;

/**
 * Lays out a fully meshed cluster on an oval: its first half on the left, the rest on the right, each from top to
 * bottom, so that a line between the halves is easily drawn and labels fit outside. Nodes that only attach to it (its
 * clients) go in a column on the far left.
 * @param clients nodes that are known not to be members
 * @returns null if the network is not such a cluster
 */
export function meshLayout(
  nodes: readonly NodeSpec[],
  links: readonly LinkSpec[],
  clients: ReadonlySet<NodeId>,
): Map<NodeId, Point> | null {
  const neighbours = new Map([...neighboursOf(links)].map(([node, list]) => [node, new Set(list)]));
  const cluster = clusterOf(
    nodes.map(({ id }) => id).filter((id) => !clients.has(id)),
    neighbours,
  );
  if (cluster.length < (clients.size > 0 ? MESH_MIN_SERVED : MESH_MIN)) return null;
  const members = new Set(cluster);
  const others = nodes.filter(({ id }) => !members.has(id)).map(({ id }) => id);
  const strays = (id: NodeId): boolean =>
    [...(neighbours.get(id) ?? [])].some((neighbour) => !members.has(neighbour) && !clients.has(neighbour));
  if (others.some(strays)) return null;
  const halfHeight = HALF_HEIGHT * cluster.length;
  const left = Math.floor(cluster.length / 2);
  const turn = (2 * Math.PI) / cluster.length;
  const onOval = (angle: number): Point => ({
    x: halfHeight * WIDER * Math.cos(angle),
    y: halfHeight * Math.sin(angle),
  });
  const places = cluster.map((id, at): [NodeId, Point] => {
    const place =
      at < left
        ? onOval(Math.PI - (at - (left - 1) / 2) * turn)
        : onOval((at - left - (cluster.length - left - 1) / 2) * turn);
    return [id, place];
  });
  // A client must not line up with a near and a far server, or its link would seem to pass through the near one.
  const step = Math.max(0.72, (left === 1 ? 1.9 : 1.16) / (others.length - 1 || 1));
  const column = others.map((id, at): [NodeId, Point] => [
    id,
    { x: -halfHeight * WIDER * 1.6, y: (at - (others.length - 1) / 2) * halfHeight * step },
  ]);
  return new Map([...places, ...column].map(([id, { x, y }]) => [id, { x: x + LEAN * y, y }]));
}

/** The first clique of nodes, without its clients: the members whose links equal those of a node outside it. */
function clusterOf(nodes: readonly NodeId[], neighbours: ReadonlyMap<NodeId, ReadonlySet<NodeId>>): readonly NodeId[] {
  const none: ReadonlySet<NodeId> = new Set();
  const of = (id: NodeId): ReadonlySet<NodeId> => neighbours.get(id) ?? none;
  const cluster: NodeId[] = [];
  for (const node of nodes) if (cluster.every((other) => of(node).has(other))) cluster.push(node);
  const outside = nodes.filter((node) => !cluster.includes(node));
  const alike = (a: NodeId, b: NodeId): boolean => of(a).size === of(b).size && [...of(a)].every((id) => of(b).has(id));
  return cluster.filter((node) => !outside.some((other) => alike(node, other)));
}
