/** The causes and effects to highlight with an event or an arrow. Pure. */
import { causeIn, effectsAmong } from './causes.ts';
import type { Arrow } from './piece.ts';
import type { View } from './view.ts';

/** A highlighted event, with its cause and its effects. */
export type Highlight = {
  readonly events: readonly number[];
  readonly arrows: readonly Arrow[];
  readonly dims: boolean;
};

/** An event, the event and the packet that caused it, and the events and packets that it caused. */
export function highlightOfEvent({ chain, arrows }: View, event: number, dims: boolean): Highlight {
  const cause = causeIn(chain.pieces, event);
  return {
    events: [...(cause === null ? [] : [cause]), event, ...effectsAmong(chain.pieces, event)],
    arrows: arrows.filter((arrow) => arrow.ended === event || arrow.sent === event),
    dims,
  };
}

/** A packet on one hop, with the events at its ends. */
export function highlightOfArrow(arrow: Arrow): Highlight {
  return { events: arrow.ended === Infinity ? [arrow.sent] : [arrow.sent, arrow.ended], arrows: [arrow], dims: true };
}
