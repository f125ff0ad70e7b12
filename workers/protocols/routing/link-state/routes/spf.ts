import type { Route, Routes } from '../../../../core/model/protocol.ts';
import { lastAtMost } from '../../../../core/util/binary-search.ts';
import { emptyTable, tableDifferences } from '../../../../core/util/table.ts';
import type { LinkId, NodeId } from '../../../../core/model/topology.ts';
import { isSameSequence } from '../../../../core/util/counts.ts';
import { routesFrom } from '../../routes.ts';
import { buildGraph, type Graph } from '../../shortest-path/graph.ts';
import { shortestPaths, type ShortestPaths } from '../../shortest-path/shortest-paths.ts';
import { MAX_AGE } from '../constants.ts';
import { lsaName } from '../lsa.ts';
import type { Process } from '../neighbours.ts';
import { eachRecord } from '../records.ts';
import { withSummaries } from './summaries.ts';
import type { Database, Lsa, LinkDescription, State } from '../state.ts';

/**
 * LSAs as a graph: `ids[v]` is the id of node v, and `links[e]` the link of edge e. For an edge across a shared
 * segment, `exits` has the link from the segment to the edge's end.
 */
export type LsaGraph = {
  readonly lsas: readonly Lsa[];
  readonly ids: readonly NodeId[];
  readonly graph: Graph;
  readonly links: readonly LinkId[];
  readonly exits: ReadonlyMap<number, LinkId>;
};

/**
 * Caches the last graph built, because after a flood all routers run SPF on the same LSAs, one after another. Sharing
 * is safe: the graph depends only on the LSAs.
 */
let lastMade: LsaGraph | null = null;

function graphOf(lsas: readonly Lsa[]): LsaGraph {
  if (lastMade && isSameSequence(lastMade.lsas, lsas)) return lastMade;
  return (lastMade = makeGraph(lsas));
}

/** The LSAs that SPF uses: all except those of age MaxAge. */
export function lsasOf(database: Database): readonly Lsa[] {
  const lsas: Lsa[] = [];
  eachRecord(database, ({ lsa, age }) => {
    if (age !== MAX_AGE) lsas.push(lsa);
  });
  // A slice drops the spare capacity of a grown array.
  return lsas.slice();
}

/**
 * Builds the SPF graph from LSAs. A link is included only if both ends advertise it (RFC 2328 16.1 (2)(b)). A shared
 * segment connects all its routers, and the hop from the segment to a router costs nothing.
 */
export function makeGraph(lsas: readonly Lsa[]): LsaGraph {
  const networks = new Map(
    lsas.filter(({ other }) => other).map((lsa) => [lsaName(lsa.other!.about, lsa.other!.by), lsa]),
  );
  const routers = networks.size === 0 ? lsas : lsas.filter(({ other }) => !other);
  const indexOf = new Map(routers.map((lsa, index) => [lsa.origin, index]));
  const from: number[] = [];
  const to: number[] = [];
  const cost: number[] = [];
  const links: LinkId[] = [];
  const exits = new Map<number, LinkId>();
  const add = (node: number, target: number, link: LinkDescription): void => {
    from.push(node);
    to.push(target);
    cost.push(link.cost);
    links.push(link.link);
  };
  for (const [node, lsa] of routers.entries()) {
    for (const link of lsa.links) {
      if (link.designated !== undefined) {
        for (const other of reachedOver(networks, lsa.origin, link)) {
          const target = indexOf.get(other);
          const back =
            target === undefined || target === node
              ? undefined
              : routers[target]!.links.find((one) => isSameNetwork(one, link));
          if (!back) continue;
          exits.set(links.length, back.link);
          add(node, target!, link);
        }
        continue;
      }
      const target = indexOf.get(link.neighbour);
      if (target !== undefined && target !== node && describes(routers[target]!, link.link, lsa.origin)) {
        add(node, target, link);
      }
    }
  }
  return {
    lsas,
    ids: routers.map((lsa) => lsa.origin),
    graph: buildGraph(routers.length, from, to, cost),
    links,
    exits,
  };
}

function isSameNetwork(a: LinkDescription, b: LinkDescription): boolean {
  return a.neighbour === b.neighbour && a.designated === b.designated;
}

/** The routers on a shared segment, according to its network-LSA; none if that LSA does not list `router` itself. */
function reachedOver(
  networks: ReadonlyMap<string, Lsa>,
  router: NodeId,
  { neighbour, designated }: LinkDescription,
): readonly NodeId[] {
  const attached = networks.get(lsaName(neighbour, designated!))?.links.map((one) => one.neighbour) ?? [];
  return attached.includes(router) ? attached : [];
}

function describes(lsa: Lsa, link: LinkId, neighbour: NodeId): boolean {
  for (const described of lsa.links) if (described.link === link) return described.neighbour === neighbour;
  return false;
}

/** The shortest paths from the router `root` over these LSAs; null if they include no LSA of that router. */
export function shortestPathTree(
  lsas: readonly Lsa[],
  root: NodeId,
): (LsaGraph & { readonly paths: ShortestPaths }) | null {
  const found = graphOf(lsas);
  const source = found.ids.indexOf(root);
  return source < 0 ? null : { ...found, paths: shortestPaths(found.graph, source) };
}

/**
 * The forwarding table for a router's shortest-path tree.
 * @param like an earlier table of that router, whose unchanged parts are shared
 */
function routesIn(tree: ReturnType<typeof shortestPathTree>, like: Routes): Routes {
  if (!tree) return emptyTable<Route>();
  const { graph, paths, ids, links } = tree;
  return routesFrom(
    graph,
    paths,
    ids,
    (edge) => ({ link: links[graph.edges[edge]!]!, node: ids[graph.targets[edge]!]! }),
    like,
  );
}

/** The forwarding table before the last SPF run that changed a route, computed again from the LSAs of that time. */
export function previousRoutes(state: State): Routes {
  const { previous, id, routes } = state;
  return routesOn(state, previous, shortestPathTree(previous, id), routes).routes;
}

/**
 * Computes the forwarding table (`routes`) from a shortest-path tree. With areas, also returns the intra-area routes
 * alone (`within`).
 */
function routesOn(
  state: State,
  lsas: readonly Lsa[],
  tree: ReturnType<typeof shortestPathTree>,
  like: Routes,
): { readonly within?: Routes; readonly routes: Routes } {
  if (state.area === undefined) return { routes: routesIn(tree, like) };
  const within = routesIn(tree, state.within ?? like);
  return { within, routes: withSummaries(state, lsas, within, like) };
}

/** Computes the shortest paths and installs the forwarding table (RFC 2328, 16.1). */
export function runSpf(self: Process, state: State): State {
  const { lsas } = graphOf(lsasOf(state.database));
  const spf = { ...state.spf, due: null, runs: state.spf.runs + 1, lsas };
  const tree = shortestPathTree(lsas, self.id);
  const found = routesOn(state, lsas, tree, state.routes);
  const { routes } = found;
  if (routes === state.routes) {
    self.note('link-state.spf-same', { node: self.id, run: spf.runs, reached: routes.size });
    return { ...state, ...found, spf };
  }
  self.installRoutes(routes);
  noteChange(self, state, routes, spf.runs, tree);
  return { ...state, ...found, spf, previous: state.spf.lsas };
}

/** The rank of a newly reachable destination when route changes are compared: higher than any change of cost. */
const GAINED = 1e15;

/**
 * Ranks a route change, to pick the one that the note describes: a lost destination first, then a new one (the farthest
 * first), then a changed cost.
 */
function weightOf(before: Route | undefined, after: Route | undefined): number {
  if (!after) return Infinity;
  return before ? Math.abs(after.cost - before.cost) : GAINED + after.cost;
}

type Change = {
  readonly to: NodeId;
  readonly before: Route | undefined;
  readonly after: Route | undefined;
  readonly weight: number;
};

/** Notes an SPF run: how many routes changed, and the cost calculation of the route that changed most. */
function noteChange(
  self: Process,
  state: State,
  routes: Routes,
  run: number,
  tree: ReturnType<typeof shortestPathTree>,
): void {
  let changed = 0;
  let most: Change | null = null;
  tableDifferences(state.routes, routes, (to, before, after) => {
    changed++;
    const weight = weightOf(before, after);
    if (!most || weight > most.weight) most = { to, before, after, weight };
  });
  if (most) noteMost(self, most, { node: self.id, run, changed, reached: routes.size }, state.routes.size === 0, tree);
}

function noteMost(
  self: Process,
  { to, before, after }: Change,
  counts: { readonly node: NodeId; readonly run: number; readonly changed: number; readonly reached: number },
  first: boolean,
  tree: ReturnType<typeof shortestPathTree>,
): void {
  if (after && tree && !Number.isFinite(tree.paths.distances[tree.ids.indexOf(to)])) {
    return self.note('link-state.summary-route', {
      node: self.id,
      to,
      changed: counts.changed,
      was: before?.cost ?? null,
      distance: after.cost,
    });
  }
  if (!after || !tree) return self.note('link-state.spf-lost', { ...counts, to, was: before?.cost ?? null });
  const edge = tree.paths.parents[tree.ids.indexOf(to)]!;
  const via = tree.ids[sourceOf(tree.graph, edge)]!;
  const cost = tree.graph.costs[edge]!;
  const args = { ...counts, to, via, distanceVia: after.cost - cost, cost, distance: after.cost };
  if (first) self.note('link-state.spf-first', args);
  else if (!before) self.note('link-state.spf-gained', args);
  else if (after.cost > before.cost) self.note('link-state.spf-longer', { ...args, was: before.cost });
  else if (after.cost < before.cost) self.note('link-state.spf-shorter', { ...args, was: before.cost });
  else self.note('link-state.spf-rerouted', { ...args, hops: after.next.length });
}

/** The node at which an edge starts, found from the graph's row offsets. */
function sourceOf(graph: Graph, edge: number): number {
  return lastAtMost(graph.offsets, edge);
}
