import type { Recording } from '../../../workers/service/contract.ts';

/** A run as somebody left it, and at which address. */
export type KeptRun = {
  readonly id: string;
  /** Which page wrote it, from its loading to its end. */
  readonly writer: string;
  readonly hash: string;
  readonly recording: Recording;
  /** Nobody else's recording was there before. */
  readonly own: boolean;
  /** A built-in scenario that was only looked at. No other run is ever evicted. */
  readonly viewed?: boolean;
  /** The recording has only outlines of its scenarios, which are large: they are stored apart under these keys. */
  readonly scenarioKeys?: readonly string[];
  /** In a tab's own record: something was done, and its last write to IndexedDB may have been cut short. */
  readonly touched?: boolean;
  /** Later changes could not be stored. */
  readonly outdated?: boolean;
};

export type RecentRun = KeptRun & {
  /** When something was last done in it (ms since 1970). */
  readonly at: number;
  /** The title that it was given in the gallery. */
  readonly name?: string;
};
