import type { TapeEvent } from '../../../core/model/event.ts';

type Step<Value> = (before: Value, event: TapeEvent) => Value;

/**
 * The step function of a record that several checks keep, each in its own fold. They see an event one after the other:
 * the first computes the step, and the others get the same value, so that keyframes hold it once.
 */
export function sharedStep<Value>(step: Step<Value>): Step<Value> {
  let last: { readonly before: Value; readonly event: TapeEvent; readonly after: Value } | null = null;
  return (before, event) => {
    if (last?.event !== event || last.before !== before) last = { before, event, after: step(before, event) };
    return last.after;
  };
}
