/** Answers what the change between two tapes has done. */
import type { Address } from '../../core/model/intervention.ts';
import type { Suggestion } from '../../core/model/presentation/suggestion.ts';
import { kernelBefore } from '../../core/tape/replay.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { BEGINNING } from '../runs/run.ts';
import { answerChange, type Answered } from './answer.ts';
import { dropsSuggested } from './branches.ts';
import { findParting } from './parting.ts';
import type { Waiting } from './two-runs.ts';

/**
 * @param asked the scenario's suggestion and the moment of its action, if its question is about these two runs
 * @throws InputError where a run halts, or the suggestion uses a name that the runs do not have
 */
export function* answerTapes(
  unchanged: Tape,
  changed: Tape,
  asked: { readonly suggestion: Suggestion; readonly from: Address } | null,
  waiting?: Waiting,
): Pausable<Answered & { readonly isSuggested: boolean }> {
  const from = asked?.from ?? findParting(unchanged.setup, changed.setup) ?? BEGINNING;
  const dropping = asked?.suggestion.in === 'A' && asked.suggestion.compares ? unchanged : changed;
  const isSuggested = asked !== null && (yield* dropsSuggested(dropping, asked.suggestion, from));
  const starts = [yield* kernelBefore(unchanged, from.time), yield* kernelBefore(changed, from.time)] as const;
  const kernels = [unchanged.readFrom(starts[0].world), changed.readFrom(starts[1].world)] as const;
  return { ...(yield* answerChange(kernels, from, isSuggested ? asked.suggestion : {}, waiting)), isSuggested };
}
