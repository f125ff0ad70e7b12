/** Where the nodes of parts and regions stand in the picture. */
import type { DrawingPosition, NodeId, NodeSpec } from '../../../core/model/topology.ts';
import type { Names } from './nodes.ts';
import type { System } from './parts.ts';

const COLUMN = 220;
const ROW = 90;

/** Columns along the way of requests. */
function inColumns({ nodes }: System): readonly (readonly [NodeId, DrawingPosition])[] {
  return [...new Set(nodes.map(({ column }) => column))].flatMap((column) => {
    const members = nodes.filter((node) => node.column === column);
    return members.map(({ id, part }, row) => {
      const [own, last] = [
        members.findIndex((node) => node.part === part),
        members.findLastIndex((node) => node.part === part),
      ];
      // Links within a cluster must not run through its other nodes.
      const aside = row > own && row < last ? COLUMN / 5 : 0;
      return [id, { x: column * COLUMN + aside, y: (row - (members.length - 1) / 2) * ROW }] as const;
    });
  });
}

/** The place of the `at`-th of so many around an oval that begins at the left. One alone stands in the middle. */
function onOval(at: number, count: number, halfWidth: number, halfHeight: number, turn = 0): DrawingPosition {
  const angle = turn + (2 * Math.PI * at) / count;
  return count === 1 ? { x: 0, y: 0 } : { x: -halfWidth * Math.cos(angle), y: -halfHeight * Math.sin(angle) };
}

/** Each region is a small ring, and the regions stand on an oval. Whole numbers, so that every JavaScript engine gives the same. */
function inRings({ nodes, regions }: Names): readonly (readonly [NodeId, DrawingPosition])[] {
  const names = [...new Set(nodes.map(({ id }) => regions.get(id)))];
  const groups = names.map((region) => nodes.filter(({ id }) => regions.get(id) === region));
  const radius = (Math.max(3, ...groups.map(({ length }) => length)) * ROW) / 5;
  const reach = radius * Math.max(2, 0.62 * groups.length);
  return groups.flatMap((members, place) => {
    const middle = onOval(place, groups.length, 1.9 * reach, reach);
    // A pair stands askew, so that neither hides the other's links.
    const turn = members.length === 2 ? 0.5 * Math.sign(middle.y + 0.1) : Math.PI;
    return members.map(({ id }, at) => {
      const { x, y } = onOval(at, members.length, radius, radius, turn);
      return [id, { x: Math.round(middle.x + x + 0.1) + 0, y: Math.round(middle.y + y + 0.1) + 0 }] as const;
    });
  });
}

/** The nodes with their places, and with their regions, also in their long names. A node's own values stay. */
export function laidOut(names: Names, system: System | undefined): readonly NodeSpec[] {
  // Routers and the servers of a Raft cluster are meshes, which no column can show.
  const flows =
    system?.nodes.length === names.nodes.length &&
    system.nodes.some(({ column }) => column > 0) &&
    !system.parts.some(({ is }) => is === 'raft' || is === 'router');
  const columns = new Map(flows ? system.nodes.map(({ id, column }) => [id, column]) : []);
  const isPlaced = names.nodes.some(({ position, drawn }) => position ?? drawn);
  const places = new Map(flows ? inColumns(system) : names.regions.size > 0 && !isPlaced ? inRings(names) : []);
  return names.nodes.map((node) => {
    const [region, drawn] = [names.regions.get(node.id), places.get(node.id)];
    const isNamed = region === undefined || node.id.startsWith(region);
    const column = columns.get(node.id);
    return {
      ...(column !== undefined && { column }),
      ...(!isNamed && { name: `${node.label} (${region})` }),
      ...(drawn && { drawn }),
      ...(region !== undefined && { region }),
      ...node,
    };
  });
}
