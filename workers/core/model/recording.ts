/** The version of recordings and tapes. */
export const RECORDING_VERSION = 4;

/** The maximum length of a recording's comment, in characters. */
export const COMMENT_LENGTH_MAX = 280;

/** The limits on the events and branches of a recording that is read from a file or a link. */
export const EVENTS_MAX = 20_000_000;

export const BRANCHES_MAX = 1_000;

/** The latest start of a branch, as a multiple of the scenario's horizon. */
export const HORIZONS_MAX = 100;
