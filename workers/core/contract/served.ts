import type { Source } from '../model/scenario.ts';

/** What `netsplit serve FILE` sends to the page as a server-sent event: at once, and after each save. */
export type Served = { readonly file: string } & (
  | { readonly code: string }
  | { readonly source: Source }
  | { readonly error: string }
);
