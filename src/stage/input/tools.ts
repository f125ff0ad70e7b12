/** Gestures with a tool or a packet, loaded when a pointer comes near the network. */
import type { Stroke } from '../../run/state/types.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import { translate } from '../../base/i18n/text.ts';
import type { StageContext } from './context.ts';
import { cutPosition, strokeAction } from '../scene/cuts.ts';
import { crossing, nearestOn, rimPoint, type Point } from '../layout/geometry.ts';
import { cutOf } from '../../run/frames/connection.ts';
import { sidesOfStroke } from '../scene/stroke.ts';
import { nodeAt, selectionOf, type Hit } from './hit-test.ts';
import type { Gesture } from '../gestures/press.ts';
import { addLink } from './edits.ts';

export { grabPacket } from './grab-packet.ts';

/** A new link from a node's rim to another node. */
export function drawWire(context: StageContext, from: NodeId): Gesture {
  const { over } = context.picture;
  const start = context.scene().node(from);
  const stop = (): void => {
    over.wire(null);
    over.tip(null);
  };
  return {
    move: (at) => {
      if (!start) return;
      const target = nodeAt(context, at);
      if (target === start) return stop();
      over.wire(
        rimPoint(start.box, target?.box ?? at, start.round),
        target ? rimPoint(target.box, start.box, target.round) : at,
      );
      over.tip(
        target ? at : null,
        translate('draw.wire', { from: start.spec.label, to: target?.spec.label ?? '' }),
        translate('draw.wire.then'),
      );
    },
    end: (at, moved) => {
      stop();
      const target = moved ? nodeAt(context, at) : undefined;
      if (target && target.spec.id !== from) addLink(context, from, target.spec.id);
      else if (!moved) context.session.select({ kind: 'node', id: from });
    },
    cancel: stop,
  };
}

/** The scissors: a press on a link cuts it or heals its crack, a stroke across links cuts them all in one step. */
export function drawPen(context: StageContext, thing: Hit, at: Point, finger: boolean): Gesture {
  const { over } = context.picture;
  const stroke: Point[] = [at];
  const crossed = new Map<LinkId, number>();
  const { store } = context.session;
  const stop = (): void => {
    over.pen([], []);
    over.tip(null);
    store.setState({ stroke: null });
  };
  return {
    move: (to) => {
      const last = stroke.at(-1) ?? at;
      for (const link of context.scene().links) {
        const { id } = link.spec;
        if (crossed.has(id) || isWhollyCut(context, id)) continue;
        const fraction = crossing(link.curve, last, to);
        if (fraction !== null) crossed.set(id, fraction);
      }
      stroke.push(to);
      over.pen(
        stroke,
        [...crossed].flatMap(([id, fraction]) => {
          const link = context.scene().link(id);
          return link ? [[link, fraction] as const] : [];
        }),
      );
      const count = crossed.size;
      publishStroke(context, stroke, [...crossed.keys()]);
      over.tip(
        to,
        count === 0 ? translate('stage.pen.none') : translate('stage.pen.cuts', { count }),
        translate(finger ? 'stage.pen.how.finger' : 'stage.pen.how'),
      );
    },
    end: (end, moved) => {
      stop();
      if (!moved) return snip(context, thing, end);
      const action = strokeAction(crossed);
      if (action) context.act(action, [...crossed.keys()]);
    },
    cancel: stop,
  };
}

/** Publishes the stroke's links and sides for display as text, if they have changed. */
function publishStroke(context: StageContext, stroke: readonly Point[], links: readonly LinkId[]): void {
  const { session } = context;
  const nodes = context
    .scene()
    .nodes.filter(({ kind }) => !kind.end)
    .map(({ spec, box }) => ({ id: spec.id, at: box }));
  const sides = sidesOfStroke(stroke, nodes);
  const next: Stroke | null =
    links.length === 0 ? null : { links, sides: sides && parts(context, sides, links) ? sides : null };
  const before = session.store.getState().stroke ?? null;
  if (JSON.stringify(before) !== JSON.stringify(next)) session.store.setState({ stroke: next });
}

/** Whether the cut separates the two sides completely. Only then are the sides named. */
function parts(context: StageContext, [one, other]: NonNullable<Stroke['sides']>, cut: readonly LinkId[]): boolean {
  return context.scene().links.every(({ spec: { id, ends } }) => {
    const joins =
      (one.includes(ends[0]) && other.includes(ends[1])) || (one.includes(ends[1]) && other.includes(ends[0]));
    return !joins || cut.includes(id) || isWhollyCut(context, id);
  });
}

function isWhollyCut(context: StageContext, link: LinkId): boolean {
  const state = context.picture.appearance.linkAt(link)?.state;
  return state !== undefined && cutOf(state)?.oneWay === null;
}

function snip(context: StageContext, thing: Hit, at: Point): void {
  if (thing?.kind === 'crack') return context.heal(thing.key);
  if (thing?.kind !== 'link') return context.session.select(selectionOf(thing));
  const link = context.scene().link(thing.id);
  if (!link) return;
  const state = context.picture.appearance.linkAt(thing.id)?.state;
  if (state && cutOf(state)) return context.act({ kind: 'restore', link: thing.id });
  context.act({ kind: 'cut', link: thing.id, position: cutPosition(nearestOn(link.curve, at).fraction) }, [thing.id]);
}
