/** Defaults that `--help` names without loading their commands. */

/** A million states of a small cluster take some 300 MB. */
export const DEFAULT_STATES = 1_000_000;

/** The default port is fixed, because a browser keeps the page's storage by origin. */
export const DEFAULT_PORT = 4173;
