/** What is run again of a recording in a file or a link. */

export const EVENTS_MAX = 20_000_000;

export const BRANCHES_MAX = 1_000;

/** A branch begins within so many horizons of its scenario. */
export const HORIZONS_MAX = 100;
