/** The overlay: interventions, violations and the playhead. */
import type { Violation } from '../../../../workers/core/model/invariant.ts';
import type { AxisKind } from '../../timeline/axis.ts';
import { lineOf } from '../model/arrows.ts';
import type { SpacetimeColours } from './colours.ts';
import type { DiagramPoint } from '../input/gestures.ts';
import { placeOfEvent } from '../input/hit-test.ts';
import { TICKS_APART } from './background.ts';
import { strokeLine, trace, turn, write, type Pen } from './pen.ts';
import type { Arrow, Action, DiagramPiece } from '../model/piece.ts';
import { gapPlace, toPlace, type Plan } from '../model/plan.ts';
import type { ClusterHistory } from '../model/cluster-history.ts';
import { ticksOf, writtenAt } from '../model/ticks.ts';
import type { View } from '../model/view.ts';

/** Draws a dotted line from each intervention to its target. */
export function paintActions(
  pen: Pen,
  { actions, cracks }: ClusterHistory,
  kind: AxisKind,
  colours: SpacetimeColours,
): void {
  const { context, plan } = pen;
  const top = plan.across.start - 4;
  for (const action of actions) {
    const along = toPlace(plan, kind === 'time' ? action.time : action.event);
    if (along < plan.along.start || along > plan.edge) continue;
    const target = targetOf(action, along, plan, cracks);
    if (target !== null) {
      strokeLine(pen, [along, top - 2], [along, target], { colour: colours.cut, width: 1.2, dash: [2, 3] });
    }
    trace(pen, [along, top], [along - 4.5, top - 8], [along + 4.5, top - 8]);
    context.closePath();
    context.fillStyle = colours.cut;
    context.fill();
  }
}

/** An intervention's `across` position: the crack that it opened or closed, its node, or the middle of its link. */
function targetOf(action: Action, along: number, plan: Plan, cracks: ClusterHistory['cracks']): number | null {
  const crack = cracks.find(
    ({ start, end }) => Math.abs(toPlace(plan, start) - along) < 0.5 || Math.abs(toPlace(plan, end) - along) < 0.5,
  );
  if (crack) return gapPlace(plan, crack.gap);
  const lanes = action.nodes.flatMap((node) => plan.laneOf.get(node) ?? []).map((lane) => plan.places[lane]!);
  return lanes.length === 0 ? null : lanes.reduce((sum, place) => sum + place, 0) / lanes.length;
}

export function paintViolations(
  pen: Pen,
  violations: readonly Violation[],
  pieces: readonly DiagramPiece[],
  kind: AxisKind,
  colours: SpacetimeColours,
): void {
  const { context, plan } = pen;
  for (const violation of violations) {
    const place = placeOfEvent(pieces, kind, plan, violation.event);
    const along = place?.along ?? toPlace(plan, kind === 'time' ? violation.time : violation.event);
    const across = place?.across ?? plan.across.start - 8;
    if (along < plan.along.start || along > plan.edge) continue;
    trace(pen, [along, across - 6], [along + 6, across], [along, across + 6], [along - 6, across]);
    context.closePath();
    context.lineWidth = 2;
    context.strokeStyle = colours.sheet;
    context.stroke();
    context.fillStyle = colours.violation;
    context.fill();
  }
}

/** Previews a dragged arrow, in the colour of interventions if releasing it here has an effect. */
export function paintPulled(
  pen: Pen,
  arrow: Arrow,
  place: DiagramPoint,
  { kind, story }: View,
  does: boolean,
  colours: SpacetimeColours,
): void {
  const [start] = lineOf(arrow, kind, pen.plan, story.cracks)?.points ?? [];
  if (!start) return;
  const colour = does ? colours.cut : colours.ink3;
  strokeLine(pen, start, [place.along, place.across], { colour, width: 2, dash: [4, 3] });
}

/**
 * Paints the axis's tick labels, except those that the playhead covers.
 * @param now the playhead's position on the axis
 */
export function paintValues(pen: Pen, now: number, kind: AxisKind, colours: SpacetimeColours): void {
  const { plan } = pen;
  if (plan.vertical) return;
  const length = plan.along.end - plan.along.start;
  for (const { value, text } of ticksOf(kind, plan.span, length, TICKS_APART)) {
    const place = toPlace(plan, value);
    if (Math.abs(place - toPlace(plan, now)) < TAG + 29 || place < BUTTONS + TAG / 2) continue;
    write(pen, text, place, plan.foot + 14, { colour: colours.ink3, align: 'center' });
  }
}

/** The width of the zoom buttons at the left of the axis (px). */
const BUTTONS = 56;

/** The minimum half-width of the playhead's label (px). */
const TAG = 25;

/** Paints the playhead with its value at the foot, unless it is out of view. */
export function paintPlayhead(pen: Pen, value: number, kind: AxisKind, colours: SpacetimeColours): void {
  const { context, plan, ratio, font } = pen;
  const { along, edge, vertical, foot, span } = plan;
  const place = toPlace(plan, value);
  if (place < along.start - 1 || place > edge) return;
  strokeLine(pen, [place, vertical ? 8 : 0], [place, foot + 2], { colour: colours.playhead, width: 1.5 });
  const text = writtenAt(kind, value, span, along.end - along.start);
  const size = vertical ? 12 : 11;
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.font = `640 ${size}px ${font}`;
  const half = Math.max(TAG, context.measureText(text).width / 2 + 6);
  // On a phone the zoom buttons are at the lower right.
  const aside = place > plan.height - BUTTONS ? 2 * BUTTONS : 8;
  const x = vertical ? plan.width - aside - half : Math.min(plan.width - half - 2, Math.max(half + BUTTONS, place));
  // At the start of the run, keep the label below the lifelines' names.
  const y = vertical ? Math.max(place, along.start + 10) : foot + 10;
  context.fillStyle = colours.ink;
  context.beginPath();
  context.roundRect(x - half, y - 8.5 - (vertical ? 1.5 : 0), 2 * half, vertical ? 20 : 17, vertical ? 5 : 4);
  context.fill();
  context.fillStyle = colours.onInk;
  context.textAlign = 'center';
  context.fillText(text, x, y + (vertical ? 4.3 : 4));
  turn(pen);
}

/** Paints a scroll bar if the lifelines overflow. */
export function paintScroll(pen: Pen, colours: SpacetimeColours): void {
  const { context, plan } = pen;
  const { overflow, across, places, edge } = plan;
  if (overflow === 0) return;
  const room = across.end - across.start;
  const scrolled = across.start - (places[0] ?? across.start);
  const length = (room * room) / (room + overflow);
  const start = across.start + (scrolled / overflow) * (room - length);
  context.lineCap = 'round';
  strokeLine(pen, [edge - 5, start], [edge - 5, start + length], { colour: colours.lineStrong, width: 3 });
  context.lineCap = 'butt';
}
