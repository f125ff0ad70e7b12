/** Runs a kernel to a moment that is given by a note or by facts. */
import type { FoundMoment } from '../../core/contract/types.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { LessonMoment, SoughtMoment } from '../../core/model/presentation/lesson.ts';
import type { Pausable } from '../../core/tape/tape.ts';
import { FactWatch, notesOf } from './facts.ts';
import { deadlineAfter, placeOf, runTo, runUntil } from './run.ts';

function* seek(kernel: Kernel, moment: SoughtMoment, watch?: FactWatch): Pausable<FoundMoment | null> {
  const { note, time = 0, facts = [], after = 0 } = moment;
  const own = new FactWatch(kernel, facts);
  let slots: FoundMoment['slots'] | undefined;
  const isMoment = (event: TapeEvent): boolean => {
    watch?.see(event);
    own.see(event);
    slots = note === undefined ? {} : notesOf(event, { ...moment, note })[0];
    return event.time >= time && slots !== undefined && (facts.length === 0 || own.allHold(facts));
  };
  const deadline = deadlineAfter(Math.max(time, kernel.world.time), kernel.setup.scenario);
  if (!(yield* runUntil(kernel, deadline, isMoment))) return null;
  // The displayed time stays before the next event.
  const shownAt = Math.min(kernel.nextTime ?? Infinity, kernel.world.time + after);
  return { ...placeOf(kernel, shownAt), slots: slots ?? {} };
}

/**
 * Runs on to a moment.
 * @param watch sees the events on the way
 * @returns null where the moment does not come
 */
export function* runToMoment(kernel: Kernel, moment: LessonMoment, watch?: FactWatch): Pausable<FoundMoment | null> {
  if (!('at' in moment)) return yield* seek(kernel, moment, watch);
  return { ...(yield* runTo(kernel, moment.at, watch)), slots: {} };
}
