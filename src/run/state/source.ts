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
  /** The id of the page load that wrote the record. */
  readonly writer: string;
  /** The time of the run's last change (ms since 1970). Earlier versions left it out of a tab's own record. */
  readonly at?: number;
  readonly hash: string;
  readonly recording: Recording;
  /** The drafts, by their branch numbers in the recording. */
  readonly drafts?: readonly Draft[];
  /** The user created the run: it did not come from another person's recording. */
  readonly own: boolean;
  /** The run is a built-in scenario that the user has not changed. Only such runs are ever evicted from storage. */
  readonly viewed?: boolean;
  /** The recording has only outlines of its scenarios, which are large: they are stored apart under these keys. */
  readonly scenarioKeys?: readonly string[];
  /** In a tab's own record: the run has changed, and its last write to IndexedDB may have been cut short. */
  readonly touched?: boolean;
  /** The record is older than the run was, because later changes could not be stored. */
  readonly outdated?: boolean;
};

/** The source of a run, from which it is reopened after a worker has died. */
export type Source =
  /** `lesson`: the id of a lesson of the course. */
  | { readonly kind: 'scenario'; readonly request: OpenRequest; readonly lesson?: string }
  /** A new algorithm, or the file that `netsplit serve` shows: see `isOwnCode`. */
  | { readonly kind: 'code'; readonly id: string }
  | { readonly kind: 'file'; readonly request: OpenFileRequest }
  /**
   * A share link, and the built-in scenario that is shown in its place where it cannot be read. `beside`: a link to a
   * second run, as older links to two runs have it.
   */
  | { readonly kind: 'link'; readonly link: string; readonly scenario: string; readonly beside?: string }
  /**
   * `own`: the user's own recording. `kept`: the stored record that it continues. `instead`: the fallback if it cannot
   * be read.
   */
  | {
      readonly kind: 'recording';
      readonly recording: Recording;
      readonly own?: boolean;
      readonly kept?: KeptRun;
      /** The run is restored after a reload or from the gallery, so it keeps its playhead whatever the URL says. */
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
