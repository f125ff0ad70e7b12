/** Limits for recordings that are read from a file or a link. */

export const EVENTS_MAX = 20_000_000;

export const BRANCHES_MAX = 1_000;

/** The latest start of a branch, as a multiple of the scenario's horizon. */
export const HORIZONS_MAX = 100;
