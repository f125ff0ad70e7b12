// The expected routes, computed independently of any protocol.

/** An undirected edge between two nodes, by index. */
export type Edge = { readonly ends: readonly [number, number]; readonly cost: number };

export type Oracle = {
  readonly ids: readonly string[];
  /** By index; Infinity where there is no path. */
  readonly distances: readonly (readonly number[])[];
  /** By index: the first of the `next` hops in node order. */
  readonly first: readonly (readonly number[])[];
  /** All next hops on a shortest path from one node to another, in node order. */
  readonly next: (from: number, to: number) => readonly number[];
};

/** Floyd 1962, Warshall 1962. Takes the cheapest of parallel edges, and ignores self-loops. */
export function oracleOf(ids: readonly string[], edges: readonly Edge[]): Oracle {
  const costs = ids.map(() => ids.map(() => Infinity));
  for (const {
    ends: [a, b],
    cost,
  } of edges) {
    if (a !== b) costs[a]![b] = costs[b]![a] = Math.min(cost, costs[a]![b]!);
  }
  const neighbours = costs.map((row) => row.flatMap((cost, index) => (cost < Infinity ? [index] : [])));
  const distances = costs.map((row, index) => row.map((cost, other) => (index === other ? 0 : cost)));
  for (let middle = 0; middle < ids.length; middle++) {
    const onward = distances[middle]!;
    for (const row of distances) {
      const first = row[middle]!;
      if (first === Infinity) continue;
      for (let to = 0; to < row.length; to++) if (first + onward[to]! < row[to]!) row[to] = first + onward[to]!;
    }
  }
  const through = (from: number, hop: number, to: number): number => costs[from]![hop]! + distances[hop]![to]!;
  const isFirst = (from: number, hop: number, to: number): boolean => through(from, hop, to) === distances[from]![to];
  const first = distances.map((row, from) =>
    row.map((_distance, to) => neighbours[from]!.find((hop) => isFirst(from, hop, to)) ?? to),
  );
  return { ids, distances, first, next: (from, to) => neighbours[from]!.filter((hop) => isFirst(from, hop, to)) };
}

/** A line of `netsplit routes --json`. */
export type RouteLine = {
  readonly from: string;
  readonly to: string;
  readonly cost: number;
  readonly next: readonly string[];
  readonly path: readonly string[];
};

/** The expected line for two nodes. Always taking the lowest of equal next hops gives the first path by node order. */
function expectedLine({ ids, distances, first, next }: Oracle, from: number, to: number): RouteLine {
  const path = [from];
  for (let at = from; at !== to && path.length <= ids.length; path.push(at)) at = first[at]![to]!;
  const named = (indices: readonly number[]): string[] => indices.map((index) => ids[index] ?? '');
  return {
    from: ids[from] ?? '',
    to: ids[to] ?? '',
    cost: distances[from]?.[to] ?? Infinity,
    next: named(next(from, to)),
    path: named(path),
  };
}

/** Every line, in node order, one at a time: a large network has half a million. */
export function* expectedLines(oracle: Oracle): Generator<RouteLine> {
  for (const [from, row] of oracle.distances.entries()) {
    for (const [to, distance] of row.entries()) {
      if (from !== to && distance < Infinity) yield expectedLine(oracle, from, to);
    }
  }
}
