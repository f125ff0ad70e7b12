/** A second implementation of shortest paths, so that the checks share no code with the protocols that they judge. */
export type Edge = { readonly link: string; readonly from: number; readonly to: number; readonly cost: number };

/** The fields of a forwarding table's entry that are checked. */
export type JudgedRoute = { readonly cost: number; readonly next: readonly { readonly link: string }[] };

/**
 * An error in a table: the destination, the expected value and the value found. `to` is null if the table has routes
 * that lead nowhere.
 */
export type Fault = {
  readonly to: number | null;
  readonly expected: string | number;
  readonly found: string | number | null;
};

/** Distances from one node, by Bellman-Ford relaxation with a queue (Moore 1957); Infinity where there is no path. */
function distancesFrom(size: number, leaving: readonly (readonly Edge[])[], source: number): number[] {
  const distances: number[] = Array.from({ length: size }, () => Infinity);
  const waiting: boolean[] = Array.from({ length: size }, () => false);
  distances[source] = 0;
  const queue = [source];
  for (let at = 0; at < queue.length; at++) {
    const node = queue[at]!;
    waiting[node] = false;
    for (const { to, cost } of leaving[node]!) {
      if (distances[node]! + cost >= distances[to]!) continue;
      distances[to] = distances[node]! + cost;
      if (!waiting[to]) queue.push(to);
      waiting[to] = true;
    }
  }
  return distances;
}

/** Checks forwarding tables against the shortest paths of the true topology. */
export class RouteOracle {
  readonly #size: number;
  readonly #scale: number;
  readonly #leaving: readonly (readonly Edge[])[];
  readonly #distances = new Map<number, readonly number[]>();
  /** Across zero-cost links a next hop may lead backwards, so a table need not have all equal-cost next hops then. */
  readonly #exact: boolean;
  readonly #infinity: number;

  /**
   * @param edges their costs are in units, of which `scale` make a cost of 1
   * @param protocol the protocol's rules: the distance (in units) that counts as unreachable, and whether it keeps all
   * equal-cost paths
   */
  constructor(size: number, edges: readonly Edge[], scale = 1, { infinity = Infinity, equalPaths = true } = {}) {
    const leaving: Edge[][] = Array.from({ length: size }, () => []);
    for (const edge of edges) leaving[edge.from]!.push(edge);
    this.#size = size;
    this.#scale = scale;
    this.#leaving = leaving;
    this.#exact = equalPaths && edges.every((edge) => edge.cost > 0);
    this.#infinity = infinity;
  }

  #from(source: number): readonly number[] {
    const known = this.#distances.get(source);
    if (known) return known;
    const distances = distancesFrom(this.#size, this.#leaving, source);
    this.#distances.set(source, distances);
    return distances;
  }

  /** The length of a shortest path, in units; Infinity where there is none. */
  distance(source: number, to: number): number {
    return this.#from(source)[to]!;
  }

  /**
   * @returns the first error in a node's table, which has `routes` entries that `routeTo` looks up; null if the table
   * is optimal
   */
  judge(source: number, routes: number, routeTo: (node: number) => JudgedRoute | undefined): Fault | null {
    let reached = 0;
    for (const [to, distance] of this.#from(source).entries()) {
      if (to === source || distance >= this.#infinity) continue;
      reached++;
      const route = routeTo(to);
      if (!route || Math.round(route.cost * this.#scale) !== distance) {
        return { to, expected: distance / this.#scale, found: route?.cost ?? null };
      }
      if (this.#fits(source, to, route)) continue;
      const best = this.#leaving[source]!.filter((edge) => this.#isFirst(edge, source, to));
      return {
        to,
        expected: best.map((edge) => edge.link).join(' '),
        found: route.next.map((hop) => hop.link).join(' '),
      };
    }
    return routes === reached ? null : { to: null, expected: reached, found: routes };
  }

  /** Whether a shortest path from `source` to `to` begins with this edge. */
  #isFirst(edge: Edge, source: number, to: number): boolean {
    return this.#from(source)[to] === edge.cost + this.#from(edge.to)[to]!;
  }

  /**
   * Whether the next hops are exactly those of all shortest paths. Runs for every pair of nodes, so allocates nothing.
   */
  #fits(source: number, to: number, { next }: JudgedRoute): boolean {
    let best = 0;
    let listed = 0;
    for (const edge of this.#leaving[source]!) {
      if (!this.#isFirst(edge, source, to)) continue;
      best++;
      if (next.some((hop) => hop.link === edge.link)) listed++;
    }
    return listed > 0 && listed === next.length && (!this.#exact || listed === best);
  }
}
