/** Computes two runs up to the same time, and measures both from the same moment on. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Address } from '../../core/model/intervention.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { Steps } from '../../core/tape/tape.ts';
import { InputError } from '../../io/text/input-error.ts';
import { deadlineAfter, runTo } from '../lessons/moments.ts';
import { RunWatch, type Wanted } from './run-watch.ts';

const PAUSE_EVENTS = 32;

export type TwoRuns = {
  readonly without: RunWatch;
  readonly with: RunWatch;
  readonly from: Nanoseconds;
  readonly until: Nanoseconds;
  /** The runs were too long, and `until` is before their end. */
  readonly isCutShort: boolean;
};

const nextTimeOf = ({ kernel }: RunWatch): Nanoseconds => (kernel.halt ? null : kernel.nextTime) ?? Infinity;

/**
 * The run that is behind takes the next step, so that both can stop at any time.
 * @returns the time up to which both runs are computed
 */
function* advance(first: RunWatch, second: RunWatch, end: Nanoseconds, eventsMax: number): Steps<Nanoseconds> {
  let now = 0;
  for (let events = 1; ; events++) {
    const run = nextTimeOf(first) <= nextTimeOf(second) ? first : second;
    if (nextTimeOf(run) > end) return end;
    if (events > eventsMax && nextTimeOf(run) > now) return now;
    now = nextTimeOf(run);
    run.step(end);
    if (events % PAUSE_EVENTS === 0) yield;
  }
}

/**
 * @param kernels the run without the change and the run with it, neither of them beyond `from`
 * @param eventsMax how many events both may take together after `from`
 * @throws InputError where a run halts
 */
export function* runBoth(
  kernels: readonly [without: Kernel, changed: Kernel],
  from: Address,
  wanted: Wanted,
  eventsMax: number,
): Steps<TwoRuns> {
  for (const kernel of kernels) yield* runTo(kernel, from);
  const [without, changed] = [new RunWatch(kernels[0], from.time, wanted), new RunWatch(kernels[1], from.time, wanted)];
  const end = Math.max(...kernels.map(({ setup }) => deadlineAfter(from.time, setup.scenario)));
  const until = yield* advance(without, changed, end, eventsMax);
  for (const run of [without, changed]) {
    // A step without an event still evaluates the checks that are due at quiescence.
    run.step(until);
    const { halt } = run.kernel;
    if (halt) throw new InputError(halt.key, halt.args);
  }
  return { without, with: changed, from: from.time, until, isCutShort: until < end };
}
