import {
  forceCollide,
  forceLink,
  forceManyBody,
  forceSimulation,
  forceX,
  forceY,
  type Simulation,
  type SimulationNodeDatum,
} from 'd3-force';
import type { GeographicPosition, LinkSpec, NodeId, NodeSpec } from '../../../workers/core/model/topology.ts';
import { BOXED_MAX } from './detail.ts';
import { positionsInFile } from './file-positions.ts';
import { MAP_HEIGHT, MAP_WIDTH, mapFor } from './geographic.ts';
import { boundsOf, crossSegments, mean, rotate, type Point } from './geometry.ts';
import { mappable } from './mappable.ts';
import { meshLayout } from './mesh.ts';
import { GOLDEN_ANGLE, neighboursOf, placeBesideNeighbours } from './neighbours.ts';
import { inSlices } from './time-slices.ts';

export { meshLayout };

/** The nodes' positions (layout units), and the geographic positions that their map was fitted to, if any. */
export type Layout = { readonly positions: Map<NodeId, Point>; readonly places: readonly GeographicPosition[] | null };

type Body = SimulationNodeDatum & { readonly id: NodeId; readonly home: Point | null; x: number; y: number };
type Wire = { source: Body; target: Body };

/**
 * Lays out a network: on a map if it has coordinates, by its file's positions, a full mesh on an oval, otherwise by
 * forces. The layout is deterministic. Small networks are done before this returns; large ones are computed in time
 * slices.
 * @param clients nodes that are known not to be members of a cluster
 * @param spread a factor for the least distance between nodes on a map
 * @returns a function that cancels the work
 */
export function layOut(
  nodes: readonly NodeSpec[],
  links: readonly LinkSpec[],
  done: (layout: Layout) => void,
  clients: ReadonlySet<NodeId> = new Set(),
  spread = 1,
): () => void {
  const places = mappable(nodes);
  const placed = places ? onMap(nodes, places) : positionsInFile(nodes);
  const mesh = placed ? null : meshLayout(nodes, links, clients);
  if (mesh) {
    done({ positions: mesh, places: null });
    return () => {};
  }
  const bodies = placed ? standing(nodes, links, placed) : startOf(nodes, links);
  const simulation = placed ? apart(bodies, places ? spread : 1) : forces(bodies, links);
  const ticks = placed ? 40 : nodes.length > 100 ? 140 : 300;
  simulation.alphaDecay(1 - 0.001 ** (1 / ticks));
  let ticked = 0;
  return inSlices(
    () => {
      simulation.tick();
      ticked += 1;
      return ticked >= ticks;
    },
    () => done({ positions: positionsOf(placed ? bodies : turned(bodies)), places }),
    nodes.length > BOXED_MAX,
  );
}

function positionsOf(bodies: readonly Body[]): Map<NodeId, Point> {
  return new Map(bodies.map(({ id, x, y }) => [id, { x, y }]));
}

function onMap(nodes: readonly NodeSpec[], places: readonly GeographicPosition[]): Map<NodeId, Point> {
  const map = mapFor(places);
  return new Map(nodes.flatMap(({ id, position }) => (position ? [[id, map(position)]] : [])));
}

/** Bodies for the nodes at their given positions, and for the others beside their neighbours. */
function standing(nodes: readonly NodeSpec[], links: readonly LinkSpec[], placed: Map<NodeId, Point>): Body[] {
  placeBesideNeighbours(nodes, links, placed, spacing(nodes.length));
  return nodes.map(({ id }) => {
    const home = placed.get(id) ?? { x: 0, y: 0 };
    return { id, home, x: home.x, y: home.y };
  });
}

/**
 * The least distance between nodes with given positions (layout units): room for a box if they are few, for a dot if
 * they are many.
 */
function spacing(count: number): number {
  return Math.min(56, 0.28 * Math.sqrt((MAP_WIDTH * MAP_HEIGHT) / Math.max(1, count)));
}

/** Moves overlapping nodes slightly apart, and holds all others in place. */
function apart(bodies: Body[], spread: number): Simulation<Body, undefined> {
  return forceSimulation(bodies)
    .stop()
    .force('apart', forceCollide<Body>((spread * spacing(bodies.length)) / 2).iterations(2))
    .force('x', forceX<Body>((body) => body.home?.x ?? 0).strength(0.15))
    .force('y', forceY<Body>((body) => body.home?.y ?? 0).strength(0.15));
}

function scatter(nodes: readonly NodeSpec[]): Body[] {
  return nodes.map(({ id }, at) => {
    const radius = 30 * Math.sqrt(at + 0.5);
    return { id, home: null, x: radius * Math.cos(at * GOLDEN_ANGLE), y: radius * Math.sin(at * GOLDEN_ANGLE) };
  });
}

/** Up to this many nodes, all initial layouts are tried, which takes a few milliseconds. */
const TRIED_NODES = 40;

/** Forces cannot untangle a layout, so choose the initial layout that settles with the fewest crossings. */
function startOf(nodes: readonly NodeSpec[], links: readonly LinkSpec[]): Body[] {
  if (nodes.length > TRIED_NODES) return unfolded(nodes, links);
  const crossingsFrom = (start: Body[]): number => {
    forces(start, links).tick(300);
    return crossingsOf(start, links);
  };
  const starts = [scatter, circle, unfolded];
  const crossings = starts.map((start) => crossingsFrom(start(nodes, links)));
  return starts[crossings.indexOf(Math.min(...crossings))]!(nodes, links);
}

/** Length of a link at rest (layout units). */
const LINK_LENGTH = 70;

/** Each axis runs between two nodes that are many hops apart: a grid or a long backbone starts without folds. */
function unfolded(nodes: readonly NodeSpec[], links: readonly LinkSpec[]): Body[] {
  if (nodes.length === 0) return [];
  const neighbours = neighboursOf(links);
  const hopsFromFarthest = (...others: readonly (readonly number[])[]): readonly number[] => {
    const away = nodes.map((_, at) => others.reduce((product, hops) => product * hops[at]!, 1));
    const hops = new Map([[nodes[away.indexOf(Math.max(...away))]!.id, 0]]);
    for (const [id, count] of hops) {
      for (const next of neighbours.get(id) ?? []) if (!hops.has(next)) hops.set(next, count + 1);
    }
    return nodes.map(({ id }) => hops.get(id) ?? 0);
  };
  const left = hopsFromFarthest(hopsFromFarthest());
  const right = hopsFromFarthest(left);
  const top = hopsFromFarthest(hopsFromFarthest(left, right));
  const bottom = hopsFromFarthest(top);
  // A little scatter separates nodes with the same hop counts.
  return scatter(nodes).map((body, at) => ({
    ...body,
    x: body.x / 20 + (LINK_LENGTH / 2) * (left[at]! - right[at]!),
    y: body.y / 20 + (LINK_LENGTH / 2) * (top[at]! - bottom[at]!),
  }));
}

/** Places the nodes on a circle in the order of a walk along the links, so that a ring is drawn as a ring. */
function circle(nodes: readonly NodeSpec[], links: readonly LinkSpec[]): Body[] {
  const neighbours = neighboursOf(links);
  const walked = new Set<NodeId>();
  const walk = (id: NodeId): void => {
    if (walked.has(id)) return;
    walked.add(id);
    for (const next of neighbours.get(id) ?? []) walk(next);
  };
  for (const { id } of nodes) walk(id);
  const radius = 12 * nodes.length;
  return [...walked].map((id, at) => {
    const angle = (2 * Math.PI * at) / nodes.length;
    return { id, home: null, x: radius * Math.cos(angle), y: radius * Math.sin(angle) };
  });
}

function crossingsOf(bodies: readonly Body[], links: readonly LinkSpec[]): number {
  const at = new Map(bodies.map((body) => [body.id, body]));
  let crossings = 0;
  const pairs = links.map(({ ends }) => ends);
  for (const [index, [a, b]] of pairs.entries()) {
    for (const [c, d] of pairs.slice(index + 1)) {
      const [from, to, otherFrom, otherTo] = [at.get(a), at.get(b), at.get(c), at.get(d)];
      const shared = a === c || a === d || b === c || b === d;
      if (!shared && from && to && otherFrom && otherTo && crossSegments(from, to, otherFrom, otherTo) !== null) {
        crossings += 1;
      }
    }
  }
  return crossings;
}

function forces(bodies: Body[], links: readonly LinkSpec[]): Simulation<Body, undefined> {
  const byId = new Map(bodies.map((body) => [body.id, body]));
  const wires = links.flatMap(({ ends }): Wire[] => {
    const source = byId.get(ends[0]);
    const target = byId.get(ends[1]);
    return source && target && source !== target ? [{ source, target }] : [];
  });
  return (
    forceSimulation(bodies)
      .stop()
      .force('charge', forceManyBody<Body>().strength(-320).distanceMax(900))
      .force('links', forceLink<Body, Wire>(wires).distance(LINK_LENGTH))
      .force('apart', forceCollide<Body>(24))
      // Keep disconnected components from drifting apart.
      .force('x', forceX<Body>().strength(0.035))
      .force('y', forceY<Body>().strength(0.05))
  );
}

/** Rotates the layout to fill a wide sheet best: a grid comes out upright, a chain horizontal. */
function turned(bodies: Body[]): Body[] {
  let best = { angle: 0, scale: 0 };
  for (let step = 0; step < 36; step += 1) {
    const angle = (step * Math.PI) / 36;
    const scale = scaleToFit(bodies.map((body) => rotate(body, angle)));
    // Require a clear gain, so that rounding errors do not break ties.
    if (scale > best.scale * 1.001) best = { angle, scale };
  }
  return firstAtTopLeft(bodies.map((body) => ({ ...body, ...rotate(body, best.angle) })));
}

/** Mirrors the layout so that the first node is at the top left, where reading begins. */
function firstAtTopLeft(bodies: Body[]): Body[] {
  const [first] = bodies;
  if (!first) return bodies;
  const right = first.x > mean(bodies.map((body) => body.x));
  const low = first.y > mean(bodies.map((body) => body.y));
  return bodies.map((body) => ({ ...body, x: right ? -body.x : body.x, y: low ? -body.y : body.y }));
}

function scaleToFit(points: readonly Point[]): number {
  const { width, height } = boundsOf(points);
  return Math.min(MAP_WIDTH / (width || 1), MAP_HEIGHT / (height || 1));
}
