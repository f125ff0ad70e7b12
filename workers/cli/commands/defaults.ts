/** Defaults that `--help` names without loading their commands. */

/** A million states of a small cluster take some 300 MB. */
export const STATES_USUAL = 1_000_000;

/** Where the page is served unless somebody chooses: a browser keeps what it remembers of the page by this address. */
export const USUAL_PORT = 4173;
