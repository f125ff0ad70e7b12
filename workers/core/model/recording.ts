/** The version of recordings and tapes. */
export const RECORDING_VERSION = 4;

/** Characters of the sentence that a recording may carry. */
export const COMMENT_LENGTH_MAX = 280;
