/** The version of recordings and tapes. */
export const RECORDING_VERSION = 4;

/** The maximum length of a recording's comment, in characters. */
export const COMMENT_LENGTH_MAX = 280;
