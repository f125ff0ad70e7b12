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

/** One circle, with a gap between regions. Whole numbers, so that every JavaScript engine gives the same. */
function inCircle({ nodes, regions }: Names): readonly (readonly [NodeId, DrawingPosition])[] {
  const groups = [...new Set(nodes.map(({ id }) => regions.get(id)))];
  const slots = groups.flatMap((region) => [...nodes.filter(({ id }) => regions.get(id) === region), null, null]);
  const radius = (slots.length * ROW) / 6;
  return slots.flatMap((node, at) => {
    const angle = (2 * Math.PI * at) / slots.length;
    const [x = 0, y = 0] = [-1.5 * Math.cos(angle), -Math.sin(angle)].map(
      (part) => Math.round(radius * part + 0.1) + 0,
    );
    return node ? [[node.id, { x, y }] as const] : [];
  });
}

/** The nodes with their places, and with their regions in their long names. A node's own values stay. */
export function laidOut(names: Names, system: System | undefined): readonly NodeSpec[] {
  // Routers and the servers of a Raft cluster are meshes, which no column can show.
  const flows =
    system?.nodes.length === names.nodes.length &&
    system.nodes.some(({ column }) => column > 0) &&
    !system.parts.some(({ is }) => is === 'raft' || is === 'router');
  const columns = new Map(flows ? system.nodes.map(({ id, column }) => [id, column]) : []);
  const isPlaced = names.nodes.some(({ position, drawn }) => position ?? drawn);
  const places = new Map(flows ? inColumns(system) : names.regions.size > 0 && !isPlaced ? inCircle(names) : []);
  return names.nodes.map((node) => {
    const [region, drawn] = [names.regions.get(node.id), places.get(node.id)];
    const isNamed = region === undefined || node.id.startsWith(region);
    const column = columns.get(node.id);
    return {
      ...(column !== undefined && { column }),
      ...(!isNamed && { name: `${node.label} (${region})` }),
      ...(drawn && { drawn }),
      ...node,
    };
  });
}
