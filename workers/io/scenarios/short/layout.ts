/** The layout of the nodes of parts and regions. */
import type { DrawingPosition, NodeId, NodeSpec } from '../../../core/model/topology.ts';
import type { Names } from './nodes.ts';
import type { System } from './parts.ts';

const COLUMN = 220;
const ROW = 90;

/** Columns in the order that requests flow. */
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

/** The most regions in one row; more take two rows. */
const ABREAST_MAX = 4;

/** Each region is a ring. Whole numbers, so that every JavaScript engine gives the same positions. */
function inRings({ nodes, regions }: Names): readonly (readonly [NodeId, DrawingPosition])[] {
  const names = [...new Set(nodes.map(({ id }) => regions.get(id)))];
  const abreast = names.length > ABREAST_MAX ? Math.ceil(names.length / 2) : names.length;
  return names.flatMap((region, place) => {
    const members = nodes.filter(({ id }) => regions.get(id) === region);
    const [column, row] = [place % abreast, Math.floor(place / abreast)];
    // The links between the outer regions pass above and below a lower ring.
    const height = column === 0 || column === abreast - 1 ? 2 * ROW : 1.1 * ROW;
    const turn = members.length === 2 ? 0.42 * Math.PI : Math.PI;
    return members.map(({ id }, at) => {
      const angle = turn + (2 * Math.PI * at) / members.length;
      const [x, y] = members.length === 1 ? [0, 0] : [Math.cos(angle), Math.sin(angle)];
      const drawn = {
        x: Math.round((3.6 * column + x) * ROW + 0.1) + 0,
        y: Math.round(7 * row * ROW - y * height + 0.1) + 0,
      };
      return [id, drawn] as const;
    });
  });
}

/** Adds positions and regions to the nodes, and regions to their long names. A node's own values are kept. */
export function laidOut(names: Names, system: System | undefined): readonly NodeSpec[] {
  // Routers are a mesh, and so is a Raft store with only its clients. Beside other parts, it needs a column as they do.
  const flows =
    system?.nodes.length === names.nodes.length &&
    system.nodes.some(({ column }) => column > 0) &&
    !system.parts.some(({ is }) => is === 'router') &&
    !system.parts.every(({ is }) => is === 'raft' || is === 'clients');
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
