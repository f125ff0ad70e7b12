/** Finds the pointer's target in the diagram. Pure. */
import { ARROWS_MAX } from '../model/arrows.ts';
import type { Grip, DiagramPoint } from './gestures.ts';
import { arrowAt, eventAt } from './hit-test.ts';
import type { Arrow } from '../model/piece.ts';
import { toPlace } from '../model/plan.ts';
import type { View } from '../model/view.ts';

/** The hit distances (px), larger for touch. */
const REACH = { event: 10, eventTouch: 22, arrow: 5, arrowTouch: 14, head: 7, playhead: 5, playheadTouch: 18 } as const;

/** The distance from the last lifeline to the axis (px). */
const FOOT = 14;

/** The event or arrow under the pointer, and where it was hit. */
export type Pointed = ({ readonly event: number; readonly lane: number } | { readonly arrow: Arrow }) & DiagramPoint;

export function pointedAt(
  { chain, kind, plan, story, arrows }: View,
  { along, across }: DiagramPoint,
  touch: boolean,
): Pointed | null {
  if (along < plan.along.start - 4) return null;
  const event = eventAt(chain.pieces, kind, plan, along, across, touch ? REACH.eventTouch : REACH.event);
  if (event) return event;
  const found =
    arrows.length > ARROWS_MAX
      ? null
      : arrowAt(arrows, kind, plan, story.cracks, along, across, touch ? REACH.arrowTouch : REACH.arrow);
  return found && { arrow: found.arrow, along, across };
}

/**
 * The target that a press drags. Touch does not drag arrows: too many lie under a finger, and the packet’s menu has the
 * same actions.
 */
export function gripAt({ plan, kind, arrows, story }: View, place: DiagramPoint, touch: boolean, now: number): Grip {
  const head =
    touch || arrows.length > ARROWS_MAX
      ? null
      : arrowAt(arrows, kind, plan, story.cracks, place.along, place.across, REACH.head);
  if (head?.tip === true && head.arrow.lost === null) return { kind: 'arrow', arrow: head.arrow };
  const onPlayhead = Math.abs(toPlace(plan, now) - place.along) <= (touch ? REACH.playheadTouch : REACH.playhead);
  const onAxis = !plan.vertical && place.across > plan.across.end + FOOT;
  return onPlayhead || onAxis ? { kind: 'time' } : { kind: 'paper' };
}

export function cursorAt(view: View, place: DiagramPoint, found: boolean, now: number): string {
  const grip = gripAt(view, place, false, now);
  if (grip.kind === 'arrow') return 'grab';
  if (found) return 'pointer';
  return grip.kind === 'time' ? 'ew-resize' : '';
}
