/** Pointer input of the diagram: hover, click, pan, zoom, scrub, and dragging arrow heads. */
import type { Arrow } from '../model/piece.ts';

export type DiagramPoint = { readonly along: number; readonly across: number };

/** The targets that a pointer can drag. */
export type Grip =
  | { readonly kind: 'paper' }
  | { readonly kind: 'time' }
  | { readonly kind: 'arrow'; readonly arrow: Arrow };

export type GestureTarget = {
  /** Converts viewport coordinates (px) to diagram coordinates. */
  placeOf(event: { readonly clientX: number; readonly clientY: number }): DiagramPoint;
  gripAt(place: DiagramPoint, touch: boolean): Grip;
  hover(place: DiagramPoint | null): void;
  click(place: DiagramPoint, touch: boolean): void;
  /** Pans the diagram (px). */
  pan(along: number, across: number): void;
  /** Zooms by a factor (below 1 zooms in) around a position along the axis. */
  zoom(factor: number, along: number): void;
  scrub(along: number): void;
  /** `pull` reports the dragged arrow head's position, and `letGo` its release (null: at no valid position). */
  pull(arrow: Arrow, place: DiagramPoint): void;
  letGo(arrow: Arrow, place: DiagramPoint | null): void;
};

/** A press that moves less than this is a click (px). */
const STILL = 4;

/** @returns a function that removes the listeners */
export function mountGestures(element: HTMLElement, target: GestureTarget): () => void {
  const listening = new AbortController();
  const options = { signal: listening.signal };
  const hand = new Hand(target);
  element.addEventListener(
    'pointerdown',
    (event) => {
      if (event.button !== 0 || (event.target instanceof Element && event.target.closest('button') !== null)) return;
      element.setPointerCapture(event.pointerId);
      hand.down(event);
    },
    options,
  );
  element.addEventListener('pointermove', (event) => hand.move(event), options);
  element.addEventListener('pointerup', (event) => hand.up(event, false), options);
  element.addEventListener('pointercancel', (event) => hand.up(event, true), options);
  element.addEventListener('pointerleave', () => target.hover(null), options);
  // Listen on the document, since the focus may be anywhere during a drag.
  document.addEventListener(
    'keydown',
    (event) => {
      if (event.key !== 'Escape' || !hand.giveUp()) return;
      event.preventDefault();
      event.stopPropagation();
    },
    { ...options, capture: true },
  );
  element.addEventListener(
    'wheel',
    (event) => {
      event.preventDefault();
      const sideways =
        Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.shiftKey ? event.deltaY : 0;
      if (sideways !== 0) target.pan(-sideways, 0);
      else target.zoom(2 ** (event.deltaY / 240), target.placeOf(event).along);
    },
    { ...options, passive: false },
  );
  return () => listening.abort();
}

/** Tracks the pressed pointers, and the target that the first one drags. */
class Hand {
  readonly #target: GestureTarget;
  readonly #fingers = new Map<number, DiagramPoint>();
  #held: { readonly pointer: number; readonly from: DiagramPoint; readonly grip: Grip; moved: boolean } | null = null;

  constructor(target: GestureTarget) {
    this.#target = target;
  }

  down(event: PointerEvent): void {
    const target = this.#target;
    const place = target.placeOf(event);
    this.#fingers.set(event.pointerId, place);
    // A second finger makes it a pinch, whatever the first one had begun.
    if (this.#fingers.size > 1) {
      if (this.#held?.moved) this.giveUp();
      this.#held = null;
      return;
    }
    this.#held = {
      pointer: event.pointerId,
      from: place,
      grip: target.gripAt(place, event.pointerType === 'touch'),
      moved: false,
    };
    if (this.#held.grip.kind === 'time') target.scrub(place.along);
  }

  move(event: PointerEvent): void {
    const target = this.#target;
    const place = target.placeOf(event);
    const before = this.#fingers.get(event.pointerId);
    if (!before) {
      if (event.pointerType !== 'touch') target.hover(place);
      return;
    }
    this.#fingers.set(event.pointerId, place);
    const other = [...this.#fingers].find(([pointer]) => pointer !== event.pointerId)?.[1];
    if (other) return target.zoom(spread(before, other) / spread(place, other), (place.along + other.along) / 2);
    const held = this.#held;
    if (!held) return;
    held.moved ||= Math.hypot(place.along - held.from.along, place.across - held.from.across) > STILL;
    if (!held.moved) return;
    if (held.grip.kind === 'time') target.scrub(place.along);
    else if (held.grip.kind === 'arrow') target.pull(held.grip.arrow, place);
    else target.pan(place.along - before.along, place.across - before.across);
  }

  up(event: PointerEvent, cancelled: boolean): void {
    const place = this.#target.placeOf(event);
    this.#fingers.delete(event.pointerId);
    const held = this.#held;
    if (held?.pointer !== event.pointerId) return;
    this.#held = null;
    if (held.grip.kind === 'arrow' && held.moved) this.#target.letGo(held.grip.arrow, cancelled ? null : place);
    else if (!held.moved && !cancelled) this.#target.click(place, event.pointerType === 'touch');
  }

  /** Cancels the drag of an arrow. @returns whether an arrow was being dragged */
  giveUp(): boolean {
    const grip = this.#held?.grip;
    if (grip?.kind !== 'arrow') return false;
    this.#target.letGo(grip.arrow, null);
    this.#held = null;
    return true;
  }
}

function spread(a: DiagramPoint, b: DiagramPoint): number {
  return Math.max(8, Math.hypot(a.along - b.along, a.across - b.across));
}
