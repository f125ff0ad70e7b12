/** Small random networks, and the links that are cut in them. Nodes are numbers: routers first, then the switch. */
import type { Random } from '../suite.ts';

export type Link = readonly [a: number, b: number, costFromA: number, costFromB: number];

export type Case = {
  readonly protocol: 'ospf' | 'rip' | 'bgp';
  readonly routers: number;
  /** A link whose end `b` is no router leads to the switch of a shared segment. */
  readonly links: readonly Link[];
  /** Indices of `links`. */
  readonly cuts: readonly number[];
  /** OSPF: the nodes of each area, the backbone first. Empty: one area. */
  readonly areas: readonly (readonly number[])[];
  /** BGP: who sells transit to whom. Empty: no policies. */
  readonly providers: readonly (readonly [provider: number, customer: number])[];
  /** RIP. */
  readonly splitHorizon: 'off' | 'simple' | 'poisoned';
};

/** For each "FROM>TO" that has a route: "COST via NEXT HOPS". */
export type Tables = { readonly [pair: string]: string };
/** `violations`: what the checks of Netsplit report; a correct run has none. */
export type Result = { readonly before: Tables; readonly after: Tables; readonly violations?: readonly string[] };

export function routeText(cost: number, nextHops: readonly number[]): string {
  return `${cost} via ${[...new Set(nextHops)].sort((a, b) => a - b).join(' ')}`;
}

export const range = (length: number): number[] => Array.from({ length }, (_item, index) => index);

export function areasOfNode({ areas }: Pick<Case, 'areas'>, node: number): number[] {
  return areas.length === 0 ? [0] : range(areas.length).filter((area) => areas[area]!.includes(node));
}

/** The first area that has both ends. */
export function areaOfLink(given: Pick<Case, 'areas'>, [a, b]: Link): number {
  return areasOfNode(given, a).find((area) => areasOfNode(given, b).includes(area))!;
}

/** A random tree over the nodes, and some more pairs. */
function connectedPairs(nodes: readonly number[], random: Random): (readonly [number, number])[] {
  return nodes.flatMap((node, at) => {
    const parent = at === 0 ? 0 : random(at);
    const earlier = nodes.slice(0, at).filter((_other, index) => index === parent || random(3) === 0);
    return earlier.map((other) => [other, node] as const);
  });
}

/** Two or three areas; each takes one or two border routers from the routers that have an area already. */
function randomAreas(routers: number, random: Random): number[][] {
  const backbone = 2 + random(2);
  const areas = [range(backbone), ...range(1 + random(2)).map((): number[] => [])];
  for (let router = backbone; router < routers; router++) areas[1 + random(areas.length - 1)]!.push(router);
  for (const area of areas.slice(1)) {
    const borders = [random(backbone), random(backbone), random(3) === 0 ? random(routers) : random(backbone)];
    area.push(...new Set(borders.filter((border) => !area.includes(border))));
    area.sort((a, b) => a - b);
  }
  return areas;
}

/** Puts a switch into the last area, and joins up to four of that area's routers to it. */
function addSegment(routers: number, areas: number[][], links: Link[], random: Random): void {
  const members = (areas.at(-1) ?? range(routers)).slice(-(2 + random(3)));
  links.push(...members.map((router): Link => [router, routers, 1 + random(20), 0]));
  areas.at(-1)?.push(routers);
}

export function generate(random: Random): Case {
  const protocol = (['ospf', 'ospf', 'rip', 'bgp'] as const)[random(4)]!;
  const routers = 4 + random(3);
  const areas = protocol === 'ospf' && random(4) > 0 ? randomAreas(routers, random) : [];
  const pairs = (areas.length > 0 ? areas : [range(routers)]).flatMap((nodes) => connectedPairs(nodes, random));
  const costMax = [1, 3, protocol === 'rip' ? 10 : 50][random(3)]!;
  const links = [...new Map(pairs.map((pair) => [pair.join(), pair])).values()].map(([a, b]): Link => {
    const cost = 1 + random(costMax);
    return [a, b, cost, random(4) === 0 ? 1 + random(costMax) : cost];
  });
  if (protocol === 'ospf' && random(3) === 0) addSegment(routers, areas, links, random);
  const hasPolicies = protocol === 'bgp' && random(2) === 0;
  return {
    protocol,
    routers,
    links,
    cuts: [...new Set(range(1 + random(3)).map(() => random(links.length)))],
    areas,
    providers: hasPolicies ? links.filter(() => random(4) > 0).map(([a, b]) => [a, b] as const) : [],
    splitHorizon: (['off', 'simple', 'poisoned'] as const)[random(3)]!,
  };
}
