import type { KeptRun } from '../state/source.ts';

export type RecentRun = KeptRun & {
  /** When something was last done in it (ms since 1970). */
  readonly at: number;
  /** The title that it was given in the gallery. */
  readonly name?: string;
};
