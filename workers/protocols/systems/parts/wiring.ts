/** Which nodes of a system are linked, and in which column each part is drawn. */
import type { NodeId } from '../../../core/model/topology.ts';
import { grouped } from '../../../core/util/list.ts';
import { joinNames } from '../../../core/util/names.ts';
import { callersOf, controlPlaneOf, endsOf, instancesOf, listClusters, nodesOfPart, type Part } from './part.ts';

export type Pair = readonly [NodeId, NodeId];

function between(from: readonly NodeId[], to: readonly NodeId[]): readonly Pair[] {
  return from.flatMap((one) => to.map((other): Pair => [one, other]));
}

function mesh(nodes: readonly NodeId[]): readonly Pair[] {
  return nodes.flatMap((node, at) => between([node], nodes.slice(at + 1)));
}

/** Without routers, all nodes that talk to each other are linked directly. */
function directPairs(parts: readonly Part[]): readonly Pair[] {
  const pairs = parts.flatMap((part) => {
    const ends = new Set((['calls', 'publishes', 'consumes'] as const).flatMap((arrow) => endsOf(parts, part, arrow)));
    const isCluster = ['database', 'kafka', 'rabbitmq', 'raft'].includes(part.is);
    const controlPlane = controlPlaneOf(part);
    return [
      ...between(instancesOf(part), [...ends].flatMap(instancesOf)),
      ...(isCluster ? listClusters(part).flatMap(mesh) : []),
      ...(controlPlane ? between([controlPlane], [part, ...callersOf(parts, part)].flatMap(instancesOf)) : []),
    ];
  });
  // Parts may call each other, and a service its own endpoints.
  const byEnds = grouped(pairs, (pair) => joinNames(pair.toSorted()));
  return [...byEnds.values()].flatMap((same) => same.slice(0, 1)).filter(([from, to]) => from !== to);
}

/**
 * With routers, each node has one link, to its router: a second link would make the node a router too. A part that no
 * router names is at the first one, and where no router names another, all are linked.
 */
function routedPairs(parts: readonly Part[], routers: readonly Part[]): readonly Pair[] {
  const names = (router: Part, part: Part): boolean => endsOf(parts, router, 'connects').includes(part);
  const backbone = routers.flatMap((router, at) =>
    routers
      .slice(at + 1)
      .filter((other) => names(router, other) || names(other, router))
      .map((other): Pair => [router.name, other.name]),
  );
  const access = parts
    .filter(({ is }) => is !== 'router')
    .flatMap((part) =>
      between(nodesOfPart(part), [(routers.find((router) => names(router, part)) ?? routers[0]!).name]),
    );
  return [...access, ...(backbone.length > 0 ? backbone : mesh(routers.map(({ name }) => name)))];
}

export function pairsOf(parts: readonly Part[]): readonly Pair[] {
  const routers = parts.filter(({ is }) => is === 'router');
  return routers.length > 0 ? routedPairs(parts, routers) : directPairs(parts);
}

/** Each part's column: to the right of all parts that send it requests or messages. */
export function columnsOf(parts: readonly Part[]): ReadonlyMap<Part, number> {
  const columns = new Map<Part, number>();
  const sourcesOf = (part: Part): readonly Part[] => [
    ...parts.filter((other) => [...endsOf(parts, other, 'calls'), ...endsOf(parts, other, 'publishes')].includes(part)),
    ...endsOf(parts, part, 'consumes'),
  ];
  const visiting = new Set<Part>();
  const columnOf = (part: Part): number => {
    // A pipeline publishes into the broker from which it consumes.
    if (visiting.has(part)) return -1;
    if (columns.has(part)) return columns.get(part)!;
    visiting.add(part);
    const isLoop = (source: Part): boolean => endsOf(parts, source, 'consumes').includes(part);
    const column =
      1 +
      Math.max(
        -1,
        ...sourcesOf(part)
          .filter((source) => !isLoop(source))
          .map(columnOf),
      );
    visiting.delete(part);
    columns.set(part, column);
    return column;
  };
  for (const part of parts) columnOf(part);
  return columns;
}
