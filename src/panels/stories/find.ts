/** Finds the moments of a story on a tape. */
import type { BranchId, EventChunk } from '../../../workers/service/contract.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { StoryMoment, StoryPlace } from '../../../workers/core/model/presentation/story.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { eventAt, frameAt } from '../../run/frames/frame.ts';
import { lastEvent } from '../../run/frames/chunk-cache.ts';
import { holds, slotsAt } from './facts.ts';

/** Reads a branch: its chunks by their numbers (null: beyond the end), and its interventions up to a time. */
export type BranchReader = {
  readonly branch: BranchId;
  readonly chunkLength: number;
  readonly read: (number: number) => Promise<EventChunk | null>;
  readonly actionsUntil: (time: Nanoseconds) => readonly Intervention[];
};

/** A moment further on than so many chunks is not waited for. */
const CHUNKS_MAX = 40;

/** The first place after an event at which a moment is so; null where it does not come. */
export async function findMoment(tape: BranchReader, moment: StoryMoment, after: number): Promise<StoryPlace | null> {
  const first = Math.floor(Math.max(0, after + 1) / tape.chunkLength);
  for (let number = first; number < first + CHUNKS_MAX; number++) {
    const chunk = await tape.read(number);
    if (!chunk) return null;
    for (let event = Math.max(after + 1, chunk.opening.event + 1); event <= lastEvent(chunk); event++) {
      const place = placeAt(tape, moment, chunk, event);
      if (place) return place;
    }
    if (chunk.nextTime === null) return null;
  }
  return null;
}

function placeAt(
  { branch, actionsUntil }: BranchReader,
  moment: StoryMoment,
  chunk: EventChunk,
  number: number,
): StoryPlace | null {
  const event = eventAt(chunk, number);
  if (!event || event.time < (moment.time ?? 0) || !slotsAt(moment, event)) return null;
  const next = eventAt(chunk, number + 1)?.time ?? chunk.nextTime ?? Infinity;
  // What comes within that while is passed over: the picture stays that of this event.
  const time = Math.min(next, event.time + (moment.after ?? 0));
  const snapshot = { frame: frameAt(chunk, { event: number, time }), actions: actionsUntil(time) };
  return (moment.facts ?? []).every((fact) => holds(fact, snapshot)) ? { branch, event: number, time } : null;
}
