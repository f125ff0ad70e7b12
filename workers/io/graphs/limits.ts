// Separate from `graph.ts`, so that the first screen validates its scenario without loading the graph readers.

/** Ten times the largest network of the Internet Topology Zoo; beyond it a drawing is unreadable. */
export const NODES_MAX = 5_000;
export const LINKS_MAX = 20_000;

/** The costs along the longest path still add up to a finite number. */
export const COST_MAX = 1e300;
