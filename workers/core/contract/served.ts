import type { Source } from '../model/scenario.ts';

/** The server-sent event that `netsplit serve FILE` sends to the page on connecting, and whenever FILE is saved. */
export type Served = { readonly file: string } & (
  | { readonly code: string }
  | { readonly source: Source }
  | { readonly error: string }
);
