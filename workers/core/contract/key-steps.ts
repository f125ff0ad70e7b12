/** The few events that tell what happens in a run, or in two runs side by side. */
import type { NoteArgs } from '../model/event.ts';
import type { Configure } from '../model/intervention.ts';
import type { PacketId } from '../model/packet.ts';
import type { EventPlace, RunDifference } from '../model/presentation/answer.ts';
import type { InEachLanguage } from '../model/presentation/language.ts';
import type { LinkId, NodeId } from '../model/topology.ts';

/** Plain text, or a translation key with the values of its slots. The page has its own words for `changes`. */
export type StepText =
  | (InEachLanguage & { readonly changes?: readonly Configure[] })
  | { readonly key: string; readonly args: NoteArgs };

/** One event, or several like events. */
export type KeyStep = {
  /** The run whose events these are; null where there is only one, or both do the same. The events are then A’s. */
  readonly run: 'A' | 'B' | null;
  readonly first: EventPlace;
  /** After this event the whole sentence is true. */
  readonly last: EventPlace;
  readonly nodes: readonly NodeId[];
  readonly links: readonly LinkId[];
  /** The messages that the events receive, send or lose. */
  readonly packets: readonly PacketId[];
  /** What happens inside the acting nodes, each from its event on. */
  readonly labels: readonly { readonly node: NodeId; readonly event: number; readonly text: InEachLanguage }[];
  /** Of a followed unit: its latest passage of each link so far. `lostAt` is a fraction of the link. */
  readonly way?: readonly { readonly link: LinkId; readonly from: NodeId; readonly lostAt?: number | undefined }[];
  readonly sentence: StepText;
  /** A key here may have no text, and the step then has no reason. */
  readonly reason: StepText | null;
  /** The step of run B that is of the same kind as this one. */
  readonly inRunB?: KeyStep;
};

export type KeySteps = {
  /** In the order of their `last` events. A step may begin before the previous one has ended. */
  readonly steps: readonly KeyStep[];
  /** Where the picture shows what the answer says: not before the last step. Null without steps. */
  readonly answerAt: (EventPlace & Pick<KeyStep, 'run'>) | null;
  /** A written answer is about the end of the run, which only that answer computes. */
  readonly leadsToEnd?: boolean;
  /** No author has named the steps: they are what happens after the user's action, and claim no cause. */
  readonly followsAction?: boolean;
};

/**
 * The steps are found before the answer, which may read the runs for a longer or a shorter time.
 * @param answers about A and B
 */
export function endAtAnswer(found: KeySteps, answers: readonly (RunDifference | null | undefined)[]): KeySteps {
  const ends = answers.map((answer) => (answer?.written && !found.leadsToEnd ? undefined : answer?.shownAt));
  const time = Math.max(...ends.flatMap((end) => end?.time ?? []));
  const steps = found.steps.filter(({ last }) => last.time <= time);
  // An author's steps all stay.
  if (steps.length === 0 || (steps.length < found.steps.length && answers.some((answer) => answer?.written))) {
    return found;
  }
  const run = ends.findIndex((end) => end?.time === time);
  return { ...found, steps, answerAt: { ...ends[run]!, run: run === 0 ? null : 'B' } };
}
