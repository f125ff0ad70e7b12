import type { Violation, WorldView } from './invariant.ts';
import type { AnswerSentence } from './presentation/answer.ts';
import type { ProcessView } from './presentation/process-view.ts';
import type { NodeId } from './topology.ts';
import type { Agreement } from './work/account.ts';

/** One protocol, or one of its clusters, at the end of a run. */
export type RunEnd<State = unknown> = {
  readonly worldView: WorldView;
  /** The processes whose nodes are up and not paused. */
  readonly running: readonly { readonly node: NodeId; readonly state: State; readonly view: ProcessView }[];
  readonly agreement: Agreement | null;
  readonly metric: (name: string) => number | null;
  /** Those of the whole run. */
  readonly violations: readonly Violation[];
};

/**
 * Says in a protocol's own terms how the run with a change ends, against the run without it. Given the same run twice,
 * it says that the result holds, or gives null.
 */
export type ResultDescriber<State = unknown> = (
  changed: RunEnd<State>,
  without: RunEnd<State>,
) => AnswerSentence | null;
