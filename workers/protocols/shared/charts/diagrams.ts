/** A diagram of more servers, routers or rows could not be read. */
export const DRAWN_MAX = 16;
