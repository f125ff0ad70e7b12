/** Mouse and touch in the diagram: hovering, dragging, highlighting, panning and moving the playhead. */
import type { Frame, Session } from '../../../run/state/types.ts';
import { moved, valueOf } from '../../timeline/axis.ts';
import { actionAt, doToPacket } from './actions.ts';
import type { GestureTarget, DiagramPoint } from './gestures.ts';
import { highlightOfArrow, highlightOfEvent, type Highlight } from '../model/highlight.ts';
import type { Arrow } from '../model/piece.ts';
import { toValue, turned } from '../model/plan.ts';
import { cursorAt, gripAt, pointedAt, type Pointed } from './pointing.ts';
import type { Tips } from './tooltips.ts';
import { remembered, type View, type Viewer } from '../model/view.ts';

/** The part of the diagram that pointer input uses. */
interface Diagram {
  readonly root: HTMLElement;
  readonly session: Session;
  readonly viewer: Viewer;
  readonly tips: Tips;
  readonly view: View | null;
  readonly vertical: boolean;
  zoomAround(factor: number, value: number): void;
  redraw(): void;
}

export class Pointer implements GestureTarget {
  pulled: { readonly arrow: Arrow; readonly place: DiagramPoint } | null = null;
  readonly #diagram: Diagram;
  readonly #lit = remembered<Highlight | null>();
  readonly #under = remembered<Pointed | null>();
  /** The pointer's position, and its target, which changes when the diagram scrolls. */
  #place: DiagramPoint | null = null;
  #pointed: Pointed | null = null;

  constructor(diagram: Diagram) {
    this.#diagram = diagram;
  }

  /** Whether the pointer is over an event or an arrow, or is dragging an arrow. */
  get points(): boolean {
    return this.#pointed !== null || this.pulled !== null;
  }

  /** Finds the pointer's current target, and highlights it on the stage too. */
  point(view: View): void {
    const { tips, session } = this.#diagram;
    const found = this.#under([view.paper, this.#place, this.pulled], () =>
      this.#place && !this.pulled ? pointedAt(view, this.#place, false) : null,
    );
    if (found === this.#pointed) return;
    this.#pointed = found;
    if (!this.pulled) tips.point(found);
    session.store.setState({
      hover:
        found &&
        ('event' in found
          ? { kind: 'node', id: view.plan.order.nodes[found.lane]! }
          : { kind: 'packet', id: found.arrow.packet }),
    });
  }

  /** Highlights the dragged or hovered item, or else the event at the playhead while that can be read. */
  litIn(view: View, { playhead }: Frame): Highlight | null {
    if (this.pulled) return highlightOfArrow(this.pulled.arrow);
    const pointed = this.#pointed;
    const { hover, playing, index } = this.#diagram.session.store.getState();
    return this.#lit([view.arrows, pointed, hover, pointed || playing ? -1 : playhead.event], () => {
      if (pointed) {
        return 'event' in pointed
          ? highlightOfEvent(view, pointed.event, true)
          : view.arrows.includes(pointed.arrow)
            ? highlightOfArrow(pointed.arrow)
            : null;
      }
      // A packet hovered on the stage is highlighted here too.
      const flying =
        hover?.kind === 'packet'
          ? view.arrows.find(
              ({ packet, sent, ended }) => packet === hover.id && sent <= playhead.event && ended > playhead.event,
            )
          : undefined;
      if (flying) return { ...highlightOfArrow(flying), dims: false };
      // At a violation, unrelated events are dimmed.
      const wrong = index?.violations.some(({ event }) => event === playhead.event) === true;
      return playing || playhead.event < 0 ? null : highlightOfEvent(view, playhead.event, wrong);
    });
  }

  placeOf({ clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>): DiagramPoint {
    const { root, vertical } = this.#diagram;
    const box = root.getBoundingClientRect();
    const [along, across] = turned(vertical, clientX - box.left, clientY - box.top);
    return { along, across };
  }

  gripAt(place: DiagramPoint, touch: boolean): ReturnType<typeof gripAt> {
    const { view, session } = this.#diagram;
    return view ? gripAt(view, place, touch, valueOf(view.kind, session.player.playhead)) : { kind: 'paper' };
  }

  hover(place: DiagramPoint | null): void {
    if (this.pulled) return;
    this.#place = place;
    this.#diagram.redraw();
    const { root, view, session } = this.#diagram;
    root.style.cursor =
      place && view ? cursorAt(view, place, this.#pointed !== null, valueOf(view.kind, session.player.playhead)) : '';
  }

  click(place: DiagramPoint, touch: boolean): void {
    const { view, session } = this.#diagram;
    const { player } = session;
    const found = view && pointedAt(view, place, touch);
    if (!found) return;
    player.pause();
    if ('event' in found) return player.seekEvent(found.event);
    // Seek to the time at which the packet is at the clicked point of its arrow.
    const { queuedAt, endedAt, packet, sent } = found.arrow;
    if (view.kind === 'time') {
      player.seekTime(Math.round(Math.min(endedAt - 1, Math.max(queuedAt, toValue(view.plan, place.along)))));
    } else player.seekEvent(sent);
    session.select({ kind: 'packet', id: packet });
  }

  pan(along: number, across: number): void {
    const { view, viewer, session } = this.#diagram;
    if (!view) return;
    session.player.pause();
    const { plan } = view;
    viewer.scroll = Math.min(plan.overflow, Math.max(0, viewer.scroll - across));
    viewer.look(moved(plan.span, viewer.extent(), toValue(plan, 0) - toValue(plan, along)));
    this.#diagram.redraw();
  }

  zoom(factor: number, along: number): void {
    const plan = this.#diagram.view?.plan;
    if (plan) {
      this.#diagram.zoomAround(factor, toValue(plan, Math.min(plan.along.end, Math.max(plan.along.start, along))));
    }
  }

  scrub(along: number): void {
    const { view, session } = this.#diagram;
    if (!view) return;
    session.player.pause();
    const value = Math.max(0, Math.round(toValue(view.plan, along)));
    if (view.kind === 'time') session.player.seekTime(value);
    else session.player.seekEvent(value);
  }

  pull(arrow: Arrow, place: DiagramPoint): void {
    const { view, tips } = this.#diagram;
    this.pulled = { arrow, place };
    if (view) tips.pull(arrow, place, actionAt(arrow, place, view.plan, view.kind));
    this.#diagram.redraw();
  }

  letGo(arrow: Arrow, place: DiagramPoint | null): void {
    const { view, tips, session } = this.#diagram;
    const action = place && view && actionAt(arrow, place, view.plan, view.kind);
    this.pulled = null;
    this.#place = null;
    tips.point(null);
    this.#diagram.redraw();
    if (action) void doToPacket(session, arrow, action);
  }
}
