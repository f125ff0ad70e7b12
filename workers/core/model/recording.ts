/** The version of the file formats for recordings and for exported event logs (tapes). */
export const RECORDING_VERSION = 4;

/** The maximum length of a recording's comment, in characters. */
export const COMMENT_LENGTH_MAX = 280;

/** The limits on the events and branches of a recording that is read from a file or a link. */
export const EVENTS_MAX = 20_000_000;

export const BRANCHES_MAX = 1_000;

/** A loaded recording may have no intervention later than this multiple of the scenario's duration (`horizon`). */
export const HORIZONS_MAX = 100;
