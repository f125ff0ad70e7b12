/** Finds cycles in the graph of dependencies between transactions. */
import type { CycleName, Order } from './models.ts';

/** `ww`: `to` overwrote the write of `from`. `wr`: `to` read it. `rw`: `to` overwrote the value that `from` read. */
export type Dependency = {
  readonly from: number;
  readonly to: number;
  readonly kind: 'ww' | 'wr' | 'rw' | Exclude<Order, 'none'>;
  readonly key?: number;
};

/** An edge between states of a search, and the dependency that it represents. */
type Edge = { readonly from: number; readonly to: number; readonly dependency: Dependency };
type Graph = readonly (readonly Edge[])[];

const isAntiDependency = ({ kind }: Dependency): boolean => kind === 'rw';

/**
 * A short cycle of at most this kind, or null.
 * @param count the number of transactions
 */
export function findCycle(
  dependencies: readonly Dependency[],
  count: number,
  name: CycleName,
): readonly Dependency[] | null {
  const allowed = dependencies.filter(
    ({ kind }) => !(kind === 'wr' && name === 'G0') && !(kind === 'rw' && (name === 'G0' || name === 'G1c')),
  );
  const isDoubled = name === 'G-nonadjacent';
  const edges = isDoubled ? allowed.flatMap((each) => doubled(each, count)) : allowed.map(plain);
  const size = isDoubled ? 2 * count : count;
  const component = componentsOf(graphOf(edges, size));
  const inner = edges.filter(({ from, to }) => component[from] === component[to]);
  const isClosing = ({ dependency }: Edge): boolean => name === 'G-single' && isAntiDependency(dependency);
  const waysBack = graphOf(
    inner.filter((edge) => !isClosing(edge)),
    size,
  );
  // An order in time has no cycle of its own, so every cycle has an edge with a key.
  for (const edge of inner.filter((each) =>
    name === 'G-single' ? isClosing(each) : each.dependency.key !== undefined,
  )) {
    const back = shortestPath(waysBack, edge.to, edge.from);
    if (back) return [edge, ...back].map(({ dependency }) => dependency);
  }
  return null;
}

/** The narrowest kind to which a cycle belongs. */
export function kindOf(cycle: readonly Dependency[]): CycleName {
  const anti = cycle.map(isAntiDependency);
  const count = anti.filter(Boolean).length;
  if (count === 0) return cycle.some(({ kind }) => kind === 'wr') ? 'G1c' : 'G0';
  if (count === 1) return 'G-single';
  return anti.some((is, at) => is && anti.at(at - 1)) ? 'G2-item' : 'G-nonadjacent';
}

function plain(dependency: Dependency): Edge {
  return { from: dependency.from, to: dependency.to, dependency };
}

/** Each transaction has a second state for having been reached by `rw`, which no further `rw` leaves. */
function doubled(dependency: Dependency, count: number): readonly Edge[] {
  const { from, to } = dependency;
  if (isAntiDependency(dependency)) return [{ from, to: count + to, dependency }];
  return [plain(dependency), { from: count + from, to, dependency }];
}

function graphOf(edges: readonly Edge[], size: number): Graph {
  const graph = Array.from({ length: size }, (): Edge[] => []);
  for (const edge of edges) graph[edge.from]!.push(edge);
  return graph;
}

/** Tarjan's strongly connected components, without recursion: a history has chains of many thousand transactions. */
function componentsOf(graph: Graph): Int32Array {
  const [number, low, tried] = [graph.map(() => -1), graph.map(() => 0), graph.map(() => 0)];
  const component = new Int32Array(graph.length).fill(-1);
  const open: number[] = [];
  let visited = 0;
  for (const root of graph.keys()) {
    const path = number[root] === -1 ? [root] : [];
    while (path.length > 0) {
      const at = path.at(-1)!;
      if (number[at] === -1) {
        number[at] = low[at] = visited++;
        open.push(at);
      }
      const to = graph[at]![tried[at]!]?.to;
      if (to === undefined) {
        path.pop();
        if (low[at] === number[at]) for (const member of open.splice(open.lastIndexOf(at))) component[member] = at;
      } else if (number[to] === -1) path.push(to);
      else {
        if (component[to] === -1) low[at] = Math.min(low[at]!, low[to]!);
        tried[at]!++;
      }
    }
  }
  return component;
}

function shortestPath(graph: Graph, from: number, to: number): readonly Edge[] | null {
  const reachedBy = new Map<number, Edge | null>([[from, null]]);
  for (const at of reachedBy.keys()) {
    if (reachedBy.has(to)) break;
    for (const edge of graph[at]!) if (!reachedBy.has(edge.to)) reachedBy.set(edge.to, edge);
  }
  if (!reachedBy.has(to)) return null;
  const path: Edge[] = [];
  for (let edge = reachedBy.get(to); edge; edge = reachedBy.get(edge.from)) path.push(edge);
  return path.reverse();
}
