import type { KeptRun } from '../state/source.ts';

/** Identifies the version of a stored record that a page has read. */
export type Version = Pick<KeptRun, 'writer' | 'at'>;

export type RecentRun = KeptRun & {
  readonly at: number;
  /** The title that the user gave the run in the gallery. */
  readonly name?: string;
};
