// Apart from `graph.ts`, so that the first picture validates its scenario without the readers of graphs.

/** Ten times the largest network of the Internet Topology Zoo; beyond it a picture is no longer one. */
export const NODES_MAX = 5_000;
export const LINKS_MAX = 20_000;

/** The costs along the longest path still add up to a finite number. */
export const COST_MAX = 1e300;
