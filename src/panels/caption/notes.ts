import type { TapeEvent } from '../../../workers/core/model/event.ts';
import { noteKindOf } from '../../base/protocols/appearance.ts';

type Note = Extract<TapeEvent['effects'][number], { kind: 'note' }>;

/** The simulator's own note that a breakpoint has held a message. It has top weight, since the user awaits it. */
const BREAKPOINT = 'breakpoint';
const BREAKPOINT_WEIGHT = 100;

/** A note's priority when one sentence must be chosen (0 to 100). */
function weightOf(note: Note): number {
  return note.key === BREAKPOINT ? BREAKPOINT_WEIGHT : (noteKindOf(note.key)?.weight ?? 0);
}

/** An event's note with the highest weight; null if it has no notes. */
export function heaviestNote(event: TapeEvent): { readonly note: Note; readonly weight: number } | null {
  let best: { note: Note; weight: number } | null = null;
  for (const effect of event.effects) {
    if (effect.kind !== 'note') continue;
    const weight = weightOf(effect);
    if (best === null || weight > best.weight) best = { note: effect, weight };
  }
  return best;
}
