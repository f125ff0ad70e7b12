import type {
  Answer,
  OpenFileRequest,
  OpenRequest,
  Recording,
  RunInfo,
  Simulator,
} from '../../../workers/service/contract.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { Draft } from './drafts.ts';

/** A run as the user left it, with its URL. */
export type KeptRun = {
  readonly id: string;
  /** Which page wrote it, from its loading to its end. */
  readonly writer: string;
  /** When something was last done in it (ms since 1970). Earlier versions left it out of a tab's own record. */
  readonly at?: number;
  readonly hash: string;
  readonly recording: Recording;
  /** By the numbers that their branches have in the recording. */
  readonly drafts?: readonly Draft[];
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

/** Where a run comes from: opened again from the same when a worker has died. */
export type Source =
  /** `lesson`: the id of a lesson of the course. */
  | { readonly kind: 'scenario'; readonly request: OpenRequest; readonly lesson?: string }
  /** A new algorithm, or a served file: see `isOwnCode`. */
  | { readonly kind: 'code'; readonly id: string }
  | { readonly kind: 'file'; readonly request: OpenFileRequest }
  /**
   * A share link, and the built-in scenario that is shown in its place where it cannot be read. `beside`: a link to a
   * second run, as older links to two runs have it.
   */
  | { readonly kind: 'link'; readonly link: string; readonly scenario: string; readonly beside?: string }
  /**
   * `own`: of what one did oneself. `kept`: the record that it goes on with. `instead`: what is opened where it cannot
   * be read.
   */
  | {
      readonly kind: 'recording';
      readonly recording: Recording;
      readonly own?: boolean;
      readonly kept?: KeptRun;
      /** After a reload, or from the gallery: it stands where it was left, whatever the address says. */
      readonly isResumed?: boolean;
      readonly instead?: Source;
    };

export function openRun(simulator: Simulator, source: Source): Promise<Answer<RunInfo>> {
  switch (source.kind) {
    case 'scenario':
      return simulator.open(source.request);
    case 'code':
      return importWithRetry(() => import('../code/open.ts')).then(({ openOwnCode }) =>
        openOwnCode(simulator, source.id),
      );
    case 'file':
      return simulator.openFile(source.request);
    case 'link':
      return simulator.openLink(source.link);
    case 'recording':
      return simulator.openRecording(source.recording);
  }
}
