import type {
  Result,
  OpenFileRequest,
  OpenRequest,
  Recording,
  RunInfo,
  Simulator,
} from '../../../workers/service/contract.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import type { Draft } from './drafts.ts';

/** A run as autosave stores it, with the URL hash under which it was open. */
export type KeptRun = {
  readonly id: string;
  /** The id of the page load that wrote the record. */
  readonly writer: string;
  /** The time of the run's last change (ms since 1970). Missing in `sessionStorage` records of earlier releases. */
  readonly at?: number;
  readonly hash: string;
  readonly recording: Recording;
  /** The name of the file that was opened. */
  readonly fileName?: string;
  /** The editor text that has not been applied yet. Each draft's `branch` is a branch number of `recording`. */
  readonly drafts?: readonly Draft[];
  /** The user created the run: it did not come from another person's recording. */
  readonly own: boolean;
  /** The run is a built-in scenario that the user has not changed. Only such runs are ever evicted from storage. */
  readonly viewed?: boolean;
  /**
   * Set if the run's scenarios are too large to store in this record: `recording` then has only stubs of them, and the
   * full scenarios are in IndexedDB under these keys.
   */
  readonly scenarioKeys?: readonly string[];
  /**
   * The user has changed the run, and its last write to IndexedDB may have been interrupted. Set only in the copy in
   * `sessionStorage`.
   */
  readonly touched?: boolean;
  /** Later changes to the run could not be saved, so this record is not its latest state. */
  readonly outdated?: boolean;
};

/** What a run was opened from. It is kept so that the run can be reopened after the worker has died. */
export type Source =
  /**
   * `lesson`: the id of a lesson in the built-in course, to be opened with the scenario. `before`: the scenario whose
   * settings the request changes.
   */
  | { readonly kind: 'scenario'; readonly request: OpenRequest; readonly lesson?: string; readonly before?: Scenario }
  /** The user's own code: a new algorithm or Maelstrom node, or the file of `netsplit serve`. `id` says which. */
  | { readonly kind: 'code'; readonly id: string }
  | { readonly kind: 'file'; readonly request: OpenFileRequest }
  /**
   * A share link. `scenario`: the built-in scenario to open if the link is unreadable. `beside`: the link to a second
   * run, which older links of two side-by-side runs contain.
   */
  | { readonly kind: 'link'; readonly link: string; readonly scenario: string; readonly beside?: string }
  /**
   * `own`: the user made this recording. `kept`: the autosaved record that it comes from. `instead`: what to open if
   * the recording is unreadable.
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

export function fileNameOf(source: Source): string | undefined {
  if (source.kind === 'file') return source.request.name;
  return source.kind === 'recording' ? source.kept?.fileName : undefined;
}

export function openRun(simulator: Simulator, source: Source): Promise<Result<RunInfo>> {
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
