/** One followed request in English, for `run --follow` and `try --with`. */
import { canFollow, follow } from '../../../analysis/follow/follow.ts';
import { formatDelay } from '../../../analysis/runs/effect/words.ts';
import { loadStepsRequest } from '../../../analysis/key-steps/request.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';
import type { Example, Followed } from '../../../core/contract/follow.ts';
import type { Setup } from '../../../core/kernel/world.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { KEYFRAME_BUDGET, KeyframeStore } from '../../../core/tape/keyframes.ts';
import { Tape } from '../../../core/tape/tape.ts';
import { finish } from '../../../core/util/finish.ts';
import type { Catalog } from '../../../protocols/catalog.ts';
import { CommandError, table } from '../../system/terminal.ts';
import { describeSentence, describeSteps } from './key-steps.ts';

export function describeOutcome({ verdict, reasons }: Followed, run: Runnable): string {
  return [verdict, ...reasons].map((sentence) => describeSentence({ run: null, sentence }, run)).join(' ');
}

function describeFollowed(followed: Followed, run: Runnable) {
  return {
    outcome: followed.outcome,
    delayMs: followed.delay / MILLISECOND,
    answer: describeOutcome(followed, run),
    steps: describeSteps(followed.steps, run).map(({ time, text, reason }) => ({ time, text, reason })),
    spans: followed.spans.map(({ where, kind, duration }) => ({ where, kind, ms: duration / MILLISECOND })),
  };
}

/**
 * @returns a function that follows the example, once the end of the run is known
 * @throws CommandError before the run, if its protocol cannot be followed
 */
export async function prepareFollowing(example: Example, setup: Setup, catalog: Catalog) {
  const tape = Tape.start(setup, new KeyframeStore(KEYFRAME_BUDGET));
  const { wording } = await loadStepsRequest(setup.scenario, [tape], catalog);
  if (!canFollow(tape, wording)) {
    throw new CommandError('--follow: this protocol’s work cannot be followed; docs/following.md lists those that can');
  }
  return (to: Nanoseconds, onPause: () => void) => {
    const followed = finish(follow(tape, { example, from: 0, to }, wording, to), onPause);
    return followed && describeFollowed(followed, setup);
  };
}

export function followedText(followed: ReturnType<typeof describeFollowed> | null | undefined): string {
  if (followed === undefined) return '';
  if (followed === null) {
    return '\nThere is no such request to follow. One that is overdue counts for "--follow slowest".\n';
  }
  const steps = followed.steps.map(({ time, text }) => [`${(time / SECOND).toFixed(3)} s`, text]);
  const spans = followed.spans.map(({ where, kind, ms }) => [where, kind, formatDelay(ms * MILLISECOND)]);
  return [
    '',
    table([followed.answer], []),
    table(['time', 'step'], steps),
    table(['where', 'kind', 'time'], spans),
  ].join('\n');
}
