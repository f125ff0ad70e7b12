/** The answer to "Why?" in the diagram: the packets from the cause to the effect, and the numbers of the steps. */
import type { Reason } from '../../../workers/service/contract.ts';
import { moved, valueOf, type AxisKind, type Extent, type Span } from '../timeline/axis.ts';
import { lineOf } from './model/arrows.ts';
import type { Highlight } from './model/highlight.ts';
import type { SpacetimeColours } from './paint/colours.ts';
import { placeOfEvent } from './input/hit-test.ts';
import { turn, write, type Pen } from './paint/pen.ts';
import type { Arrow } from './model/piece.ts';
import { toPlace } from './model/plan.ts';
import type { View } from './model/view.ts';

/** The radius of a numbered disc (px). */
const RADIUS = 8;
/** The margin before the cause and after the effect, as a fraction of the span between them. */
const MARGIN = 0.08;

/** The span of the axis that covers all steps; null if they happen at one instant. */
export function spanOfSteps(steps: readonly Reason[], kind: AxisKind, extent: Extent): Span | null {
  const values = steps.map(({ event }) => valueOf(kind, event));
  const [start, end] = [Math.min(...values), Math.max(...values)];
  return end > start
    ? moved({ start: start - MARGIN * (end - start), end: end + MARGIN * (end - start) }, extent, 0)
    : null;
}

/** Highlights all hops of each packet that ends at a step or between two steps, including lost packets. */
export function highlightOfSteps(
  arrows: readonly Arrow[],
  steps: readonly Reason[],
  hidden: readonly string[],
): Highlight {
  const events = new Set(steps.flatMap(({ event, via = [] }) => [event.event, ...via]));
  const packets = new Set(arrows.filter(({ ended }) => events.has(ended)).map(({ packet }) => packet));
  return {
    events: [],
    arrows: arrows.filter(({ packet, kind }) => packets.has(packet) && !hidden.includes(kind.layer)),
    dims: true,
  };
}

/** A lost packet ends between two lifelines, and an intervention happens on none. */
function acrossOf(event: number, { chain, kind, plan, arrows, story }: View): number {
  const lost = arrows.find((arrow) => arrow.ended === event && arrow.lost !== null);
  const end = lost && lineOf(lost, kind, plan, story.cracks)?.points.at(-1);
  return end?.[1] ?? placeOfEvent(chain.pieces, kind, plan, event)?.across ?? plan.across.start;
}

/** Draws each step's number on its lifeline. Steps at nearly the same position go side by side. */
export function paintSteps(pen: Pen, steps: readonly Reason[], view: View, colours: SpacetimeColours): void {
  const { context, plan } = pen;
  let before = { along: Infinity, across: Infinity };
  for (const [at, { event }] of steps.entries()) {
    const across = acrossOf(event.event, view);
    const place = toPlace(plan, valueOf(view.kind, event));
    const along = Math.abs(across - before.across) < 2 * RADIUS ? Math.min(place, before.along - 2 * RADIUS) : place;
    before = { along, across };
    turn(pen);
    context.beginPath();
    context.arc(along, across, RADIUS, 0, 2 * Math.PI);
    context.fillStyle = event.input.kind === 'intervention' ? colours.cut : colours.ink;
    context.fill();
    // Digits are written on their baseline, which lies 4 px below the middle whichever way time runs.
    write(pen, String(at + 1), along + (plan.vertical ? 4 : 0), across + (plan.vertical ? 0 : 4), {
      weight: 640,
      colour: colours.onInk,
      align: 'center',
    });
  }
}
