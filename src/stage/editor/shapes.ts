/** Generators of networks by shape and size. Pure, except for the two random shapes. */
import type { NodeSpec, Topology } from '../../../workers/core/model/topology.ts';
import { newLink } from '../../../workers/core/model/new-elements.ts';

type Place = readonly [x: number, y: number];
type Joined = readonly [a: number, b: number];
type Drawn = { readonly places: readonly Place[]; readonly links: readonly Joined[] };

/** The distance between neighbours (layout units). */
const STEP = 130;
const range = (count: number): readonly number[] => Array.from({ length: count }, (_item, at) => at);

/** Positions on an ellipse, which fills a wide sheet, starting at the top. */
function around(count: number): readonly Place[] {
  const radius = Math.max(STEP, (count * STEP) / (2 * Math.PI));
  return range(count).map((at) => {
    const angle = (2 * Math.PI * at) / count - Math.PI / 2;
    return [radius * 1.4 * Math.cos(angle), radius * Math.sin(angle)];
  });
}

function ring(count: number): Drawn {
  const links = range(count).map((at): Joined => [at, (at + 1) % count]);
  return { places: around(count), links: count < 3 ? links.slice(0, count - 1) : links };
}

function line(count: number): Drawn {
  return { places: range(count).map((at) => [at * STEP, 0]), links: range(count - 1).map((at) => [at, at + 1]) };
}

function star(count: number): Drawn {
  return { places: [[0, 0], ...around(count - 1)], links: range(count - 1).map((at) => [0, at + 1]) };
}

/** A binary tree. */
function tree(count: number): Drawn {
  const depth = Math.floor(Math.log2(count));
  const places = range(count).map((at): Place => {
    const row = Math.floor(Math.log2(at + 1));
    const width = (2 ** depth * STEP) / 2 ** row;
    return [(at + 1 - 2 ** row + 0.5) * width, row * STEP];
  });
  return { places, links: range(count - 1).map((at) => [Math.floor(at / 2), at + 1]) };
}

function grid(count: number): Drawn {
  const columns = Math.ceil(Math.sqrt(count * 1.4));
  return {
    places: range(count).map((at) => [(at % columns) * STEP, Math.floor(at / columns) * STEP]),
    links: range(count).flatMap((at): Joined[] => [
      ...(at % columns > 0 ? [[at - 1, at] as const] : []),
      ...(at >= columns ? [[at - columns, at] as const] : []),
    ]),
  };
}

function mesh(count: number): Drawn {
  return { places: around(count), links: range(count).flatMap((a) => range(a).map((b): Joined => [b, a])) };
}

/**
 * A random geometric graph (Gilbert 1961). Each component is also linked to the nearest other one, so that the graph is
 * connected.
 */
function geometric(count: number): Drawn {
  const side = Math.sqrt(count) * STEP;
  const places: Place[] = [];
  while (places.length < count) {
    // Best-candidate sampling: the place farthest from all other nodes wins, so that no nodes overlap.
    const tried = range(8).map((): Place => [Math.random() * side * 1.4, Math.random() * side]);
    const room = (place: Place): number => Math.min(Infinity, ...places.map((other) => distance(place, other)));
    places.push(tried.reduce((best, place) => (room(place) > room(best) ? place : best)));
  }
  const pairs = range(count)
    .flatMap((a) => range(a).map((b) => ({ link: [b, a] as const, length: distance(places[a]!, places[b]!) })))
    .sort((a, b) => a.length - b.length);
  const parts = range(count).slice();
  const links = pairs.flatMap(({ link, length }): Joined[] => {
    const [a, b] = [parts[link[0]]!, parts[link[1]]!];
    if (length > STEP * 1.25 && a === b) return [];
    for (const at of range(count)) if (parts[at] === b) parts[at] = a;
    return [link];
  });
  return { places, links };
}

function distance([x, y]: Place, [otherX, otherY]: Place): number {
  return Math.hypot(x - otherX, y - otherY);
}

/** Preferential attachment (Barabási and Albert 1999): a new node links to two others, chosen by their degree. */
function preferential(count: number): Drawn {
  const links: Joined[] = [];
  for (const at of range(count).slice(1)) {
    const ends = links.length === 0 ? [0] : links.flat();
    const chosen = new Set<number>();
    while (chosen.size < Math.min(2, at)) chosen.add(ends[Math.floor(Math.random() * ends.length)]!);
    links.push(...[...chosen].map((other): Joined => [other, at]));
  }
  const degrees = range(count).map((at) => links.flat().filter((end) => end === at).length);
  // Hubs in the middle.
  const places: Place[] = [];
  for (const [rank, at] of range(count)
    .toSorted((a, b) => degrees[b]! - degrees[a]!)
    .entries()) {
    const [angle, radius] = [rank * Math.PI * (3 - Math.sqrt(5)), STEP * 0.85 * Math.sqrt(rank)];
    places[at] = [radius * 1.3 * Math.cos(angle), radius * Math.sin(angle)];
  }
  return { places, links };
}

/**
 * The switches of a k-ary fat tree (Al-Fares, Loukissas, Vahdat 2008): (k/2)² cores, and k pods of k/2 aggregation and
 * k/2 edge switches.
 */
function fatTree(count: number): Drawn {
  // With two ports it would be a plain tree.
  let ports = 4;
  while ((5 * (ports + 2) ** 2) / 4 <= count) ports += 2;
  const half = ports / 2;
  const [cores, row] = [half * half, ports * half];
  const centred = (at: number, of: number): number => ((at + 0.5) / of) * row * STEP;
  const places: Place[] = [
    ...range(cores).map((at): Place => [centred(at, cores), 0]),
    ...range(row).map((at): Place => [centred(at, row), STEP * 1.5]),
    ...range(row).map((at): Place => [centred(at, row), STEP * 2.5]),
  ];
  const links = range(row).flatMap((at): Joined[] => {
    const pod = Math.floor(at / half) * half;
    return [
      ...range(half).map((core): Joined => [(at % half) * half + core, cores + at]),
      ...range(half).map((edge): Joined => [cores + at, cores + row + pod + edge]),
    ];
  });
  return { places, links };
}

/** The shapes by name, in the order in which they are offered. */
export const shapes = { ring, line, star, tree, grid, mesh, geometric, preferential, 'fat-tree': fatTree } as const;
export type TopologyShape = keyof typeof shapes;

/** A network of a shape with about `count` nodes, n1 to nN; every link costs 1. */
export function shaped(shape: TopologyShape, count: number): Topology {
  const { places, links } = shapes[shape](count);
  const nodes = places.map(([x, y], at): NodeSpec => ({
    id: `n${at + 1}`,
    label: `n${at + 1}`,
    drawn: { x: Math.round(x), y: Math.round(y) },
  }));
  return { nodes, links: links.map(([a, b]) => newLink(() => false, nodes[a]!.id, nodes[b]!.id)) };
}
