/** Classifies a pointer's press as a click, a drag, a long press or a double click. */
import { isText, isWithin } from '../../base/ui/keys.ts';
import { distance, type Point } from '../layout/geometry.ts';
import { pointIn } from '../../base/ui/scale.ts';

/** A gesture that has begun. */
export type Gesture = {
  /** The camera gets the drag. Otherwise the gesture keeps the pointer, even if the pointer outruns its mark. */
  readonly pans?: boolean;
  move(at: Point): void;
  /** @param moved whether the pointer moved too far for a click */
  end(at: Point, moved: boolean): void;
  cancel(): void;
};

/** A drawing that takes presses. A `Hit` is what lies under the pointer. Points are in px of the root. */
export type Surface<Hit> = {
  readonly root: HTMLElement;
  hitTest(event: MouseEvent, at: Point): Hit;
  begin(hit: Hit, at: Point, event: PointerEvent): Gesture;
  doubleClick(hit: Hit, at: Point): void;
  openMenu(hit: Hit, at: Point): void;
};

const CONTROLS =
  'input, .cutpill, .hoveraction, .faultbutton, .instances button, .roleguess, .turnarrow, .zoombuttons, .chips, .tools, .mapkey, [popover], dialog';

/** Whether the pressed element is a control above the drawing. */
export const isControl = (target: EventTarget | null): boolean => isWithin(target, CONTROLS);

export const isFinger = (event: Event): boolean => event instanceof PointerEvent && event.pointerType === 'touch';

/** A mouse pans with its middle button, or while Space is held. */
export function isMousePan(root: HTMLElement, { button }: MouseEvent): boolean {
  return button === 1 || (button === 0 && root.hasAttribute('data-space-held'));
}

export function placeOf(root: HTMLElement, event: Pick<MouseEvent, 'clientX' | 'clientY'>): Point {
  return pointIn(root, event.clientX, event.clientY);
}

/** A press that moves less than this is a click (px). */
const CLICK_SLOP = 4;
/** A finger held still this long opens the menu (ms). */
const LONG_PRESS = 450;

/** Maximum interval and distance of a double tap (ms, px). */
const DOUBLE_TAP = 350;
const TAP_SLOP = 24;

export class Press<Hit> {
  readonly #surface: Surface<Hit>;
  #gesture: {
    readonly pointer: number;
    readonly start: Point;
    readonly does: Gesture;
    moved: boolean;
  } | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The last tap of a finger. */
  #tapped: { readonly at: Point; readonly time: number } | null = null;
  /** The targets of the last two presses. */
  #pressed: readonly Hit[] = [];
  /** The time of the last touch. */
  #touched = -Infinity;
  /** The last press has opened the menu. */
  #wasLong = false;

  constructor(surface: Surface<Hit>) {
    this.#surface = surface;
  }

  get isDown(): boolean {
    return this.#gesture !== null;
  }

  /** Whether a gesture owns the pointer, so that the camera must not pan. */
  get holds(): boolean {
    return this.#gesture !== null && !this.#gesture.does.pans;
  }

  down(event: PointerEvent): void {
    const surface = this.#surface;
    const finger = isFinger(event);
    if (event.isPrimary) this.#wasLong = false;
    if (finger) this.#touched = performance.now();
    if (this.#gesture && event.pointerId !== this.#gesture.pointer) this.cancel();
    if (event.button !== 0 || !event.isPrimary || isControl(event.target) || isMousePan(surface.root, event)) return;
    // Text that stayed selected would take Ctrl+C.
    getSelection()?.removeAllRanges();
    const at = placeOf(surface.root, event);
    const thing = surface.hitTest(event, at);
    this.#pressed = [...this.#pressed.slice(-1), thing];
    const does = surface.begin(thing, at, event);
    this.#gesture = { pointer: event.pointerId, start: at, does, moved: false };
    if (finger) this.#timer = setTimeout(() => this.#long(thing, at), LONG_PRESS);
    if (this.holds) surface.root.setPointerCapture(event.pointerId);
  }

  move(event: PointerEvent): void {
    const gesture = this.#gesture;
    if (event.pointerId !== gesture?.pointer) return;
    if (this.holds) event.stopPropagation();
    const at = placeOf(this.#surface.root, event);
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
    const at = placeOf(this.#surface.root, event);
    const tapped = this.#tapped;
    const followsTap = tapped && event.timeStamp - tapped.time < DOUBLE_TAP && distance(at, tapped.at) < TAP_SLOP;
    if (isFinger(event) && !moved && followsTap) {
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

  contextMenu(event: MouseEvent): void {
    if (isControl(event.target)) return;
    event.preventDefault();
    // Not every browser reports a long press, so `down` detects it.
    if (isFinger(event)) return;
    this.cancel();
    const at = placeOf(this.#surface.root, event);
    this.#surface.openMenu(this.#surface.hitTest(event, at), at);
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
    this.#surface.openMenu(thing, at);
  }

  #twice(event: MouseEvent): void {
    // Pointer capture makes the stage the event's target, so find the element by position.
    if (isControl(document.elementFromPoint(event.clientX, event.clientY)) || event.shiftKey) return;
    // A packet may have moved on since the first click.
    const [thing] = this.#pressed;
    if (thing !== undefined) this.#surface.doubleClick(thing, placeOf(this.#surface.root, event));
  }
}

export function listenToPresses<Hit>(surface: Surface<Hit>, signal: AbortSignal): Press<Hit> {
  const [{ root }, press] = [surface, new Press(surface)];
  watchSpace(root, signal);
  signal.addEventListener('abort', () => press.cancel());
  root.addEventListener('contextmenu', (event) => press.contextMenu(event), { signal });
  root.addEventListener('pointerdown', (event) => press.down(event), { signal });
  // During a drag, stop mouse moves here: React would search each of them twice for handlers, in vain.
  window.addEventListener('mousemove', (event) => press.holds && event.stopPropagation(), { signal, capture: true });
  window.addEventListener('pointermove', (event) => press.move(event), { signal, capture: true });
  root.addEventListener('pointerup', (event) => press.up(event), { signal });
  root.addEventListener('touchend', (event) => press.touchEnd(event), { signal, capture: true });
  root.addEventListener('pointercancel', () => press.cancel(), { signal });
  root.addEventListener('dblclick', (event) => press.doubleClick(event), { signal });
  const cancelOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !press.isDown) return;
    event.preventDefault();
    event.stopPropagation();
    press.cancel();
  };
  document.addEventListener('keydown', cancelOnEscape, { signal, capture: true });
  return press;
}

function watchSpace(root: HTMLElement, signal: AbortSignal): void {
  const hold = (isHeld: boolean) => root.toggleAttribute('data-space-held', isHeld);
  window.addEventListener('keydown', ({ key, target }) => key === ' ' && hold(!isText(target)), { signal });
  window.addEventListener('keyup', ({ key }) => key === ' ' && hold(false), { signal, capture: true });
  window.addEventListener('blur', () => hold(false), { signal });
}
