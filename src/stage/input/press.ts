/** Classifies a pointer's press as a click, a drag, a long press or a double click. */
import { beginGesture } from './begin-gesture.ts';
import type { Gesture, StageContext } from './context.ts';
import { distance, type Point } from '../layout/geometry.ts';
import { isControl, isFinger, placeOf, selectionOf, hitTest, type Hit } from './hit-test.ts';

/** A press that moves less than this is a click (px). */
const CLICK_SLOP = 4;
/** A finger held still this long opens the menu (ms). */
const LONG_PRESS = 450;

/** Maximum interval and distance of a double tap (ms, px). */
const DOUBLE_TAP = 350;
const TAP_SLOP = 24;

export class Press {
  readonly #context: StageContext;
  #gesture: {
    readonly pointer: number;
    readonly start: Point;
    readonly does: Gesture;
    readonly holds: boolean;
    moved: boolean;
  } | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The last tap of a finger. */
  #tapped: { readonly at: Point; readonly time: number } | null = null;
  /** The targets of the last two presses. */
  #pressed: readonly [Hit, Hit] = [null, null];
  /** The time of the last touch. */
  #touched = -Infinity;
  /** The last press has opened the menu. */
  #wasLong = false;

  constructor(context: StageContext) {
    this.#context = context;
  }

  get isDown(): boolean {
    return this.#gesture !== null;
  }

  /** Whether a gesture owns the pointer, so that the camera must not pan. */
  get holds(): boolean {
    return this.#gesture?.holds ?? false;
  }

  down(event: PointerEvent): void {
    const context = this.#context;
    const finger = isFinger(event);
    if (event.isPrimary) this.#wasLong = false;
    if (finger) this.#touched = performance.now();
    if (this.#gesture && event.pointerId !== this.#gesture.pointer) this.cancel();
    if (event.button !== 0 || !event.isPrimary || isControl(event.target)) return;
    const at = placeOf(context, event);
    const thing = hitTest(context, event.target, at, finger);
    this.#pressed = [this.#pressed[1], thing];
    const does = beginGesture(context, thing, at, { shift: event.shiftKey, finger });
    // A pressed mark keeps the pointer even if the pointer outruns it. A press on the empty sheet pans.
    const holds = thing !== null || context.tool() !== 'select' || event.shiftKey;
    this.#gesture = { pointer: event.pointerId, start: at, does, holds, moved: false };
    if (finger) this.#timer = setTimeout(() => this.#long(thing, at), LONG_PRESS);
    if (holds) context.root.setPointerCapture(event.pointerId);
  }

  move(event: PointerEvent): void {
    const gesture = this.#gesture;
    if (event.pointerId !== gesture?.pointer) return;
    if (gesture.holds) event.stopPropagation();
    const at = placeOf(this.#context, event);
    if (!gesture.moved && distance(at, gesture.start) < CLICK_SLOP) return;
    gesture.moved = true;
    clearTimeout(this.#timer);
    gesture.does.move(at);
  }

  up(event: PointerEvent): void {
    if (event.pointerId !== this.#gesture?.pointer) return;
    clearTimeout(this.#timer);
    const { does, moved } = this.#gesture;
    this.#gesture = null;
    const at = placeOf(this.#context, event);
    const tapped = this.#tapped;
    if (
      isFinger(event) &&
      !moved &&
      tapped &&
      event.timeStamp - tapped.time < DOUBLE_TAP &&
      distance(at, tapped.at) < TAP_SLOP
    ) {
      this.#tapped = null;
      does.cancel();
      this.#twice(event);
      return;
    }
    if (isFinger(event)) this.#tapped = moved ? null : { at, time: event.timeStamp };
    does.end(at, moved);
  }

  /** A lifted finger clicks what is under it, which after a long press may be an item of the menu. */
  touchEnd(event: TouchEvent): void {
    if (this.#wasLong && event.cancelable) event.preventDefault();
  }

  doubleClick(event: MouseEvent): void {
    // Some browsers also fire `dblclick` for a double tap, which has been handled already.
    if (performance.now() - this.#touched > 2 * LONG_PRESS) this.#twice(event);
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#gesture?.does.cancel();
    this.#gesture = null;
  }

  #long(thing: Hit, at: Point): void {
    if (!this.#gesture || this.#gesture.moved) return;
    this.cancel();
    this.#wasLong = true;
    navigator.vibrate?.(10);
    this.#context.openMenu(selectionOf(thing), at);
  }

  /** A double click or tap adds a node on the empty sheet, and edits a name or cost elsewhere. */
  #twice(event: MouseEvent): void {
    const context = this.#context;
    // Pointer capture makes the stage the event's target, so find the element by position.
    const target = document.elementFromPoint(event.clientX, event.clientY);
    if (isControl(target) || context.tool() !== 'select') return;
    // A packet may have moved on since the first click.
    const thing = selectionOf(this.#pressed[0]);
    if (thing) context.write(thing);
    else context.addNode(placeOf(context, event));
  }
}
