import type {
  Answer,
  OpenFileRequest,
  OpenRequest,
  Recording,
  RunInfo,
  Simulator,
} from '../../../workers/service/contract.ts';
import type { KeptRun } from '../persistence/types.ts';

/** Where a run comes from: opened again from the same when a worker has died. */
export type Source =
  /** `story`: the one that is told in it. */
  | { readonly kind: 'scenario'; readonly request: OpenRequest; readonly story?: string }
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
      readonly instead?: Source;
    };

export function openRun(simulator: Simulator, source: Source): Promise<Answer<RunInfo>> {
  switch (source.kind) {
    case 'scenario':
      return simulator.open(source.request);
    case 'file':
      return simulator.openFile(source.request);
    case 'link':
      return simulator.openLink(source.link);
    case 'recording':
      return simulator.openRecording(source.recording);
  }
}
