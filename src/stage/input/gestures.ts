import type { Selection } from '../../run/state/types.ts';
import type { StageContext } from './context.ts';
import { HoverAction } from './hover-action.ts';
import { Press } from './press.ts';
import { isControl, isFinger, placeOf, selectionOf, hitTest } from './hit-test.ts';
import { mountZoom } from './zoom.ts';

/** Mouse, pen and touch input on the stage. @returns a function that removes the listeners */
export function mountGestures(context: StageContext): () => void {
  const listening = new AbortController();
  const press = new Press(context);
  listenToPresses(context.root, press, listening.signal);
  listenToHovering(context, press, listening.signal);
  listenToPointing(context, press, listening.signal);
  const stopZoom = mountZoom(context.root, context.camera, (event) => {
    if (isControl(event.target) || press.holds) return false;
    return event instanceof MouseEvent ? event.button === 0 && !event.ctrlKey && !event.shiftKey : true;
  });
  return () => {
    press.cancel();
    stopZoom();
    listening.abort();
  };
}

function listenToPresses(root: HTMLElement, press: Press, signal: AbortSignal): void {
  root.addEventListener('pointerdown', (event) => press.down(event), { signal });
  // During a drag, stop mouse moves here: React would search each of them twice for handlers, in vain.
  window.addEventListener('mousemove', (event) => press.holds && event.stopPropagation(), { signal, capture: true });
  window.addEventListener('pointermove', (event) => press.move(event), { signal, capture: true });
  root.addEventListener('pointerup', (event) => press.up(event), { signal });
  root.addEventListener('touchend', (event) => press.touchEnd(event), { signal, capture: true });
  root.addEventListener('pointercancel', () => press.cancel(), { signal });
  root.addEventListener('dblclick', (event) => press.doubleClick(event), { signal });
  document.addEventListener(
    'keydown',
    (event) => {
      if (event.key !== 'Escape' || !press.isDown) return;
      event.preventDefault();
      event.stopPropagation();
      press.cancel();
    },
    { signal, capture: true },
  );
}

function listenToHovering(context: StageContext, press: Press, signal: AbortSignal): void {
  const { root } = context;
  const action = new HoverAction(context);
  const move = (event: PointerEvent): void => {
    if (press.isDown || action.contains(event.target)) return;
    const at = placeOf(context, event);
    const thing = isControl(event.target) ? null : selectionOf(hitTest(context, event.target, at, isFinger(event)));
    hover(context, thing);
    if (!isFinger(event)) action.point(thing, at);
  };
  root.addEventListener('pointermove', move, { signal });
  root.addEventListener('pointerleave', () => hover(context, null), { signal });
  root.addEventListener('pointerdown', ({ target }) => action.contains(target) || action.hide(), { signal });
  // Hide the button: the wheel and keys may move the drawing from under it, or perform its action.
  root.addEventListener('pointerleave', () => action.hide(), { signal });
  root.addEventListener('wheel', () => action.hide(), { signal, capture: true, passive: true });
  document.addEventListener('keydown', () => action.hide(), { signal, capture: true });
  signal.addEventListener('abort', () => action.remove());
}

/** Input other than drags: the context menu, and clicks from assistive technology. */
function listenToPointing(context: StageContext, press: Press, signal: AbortSignal): void {
  const { root } = context;
  root.addEventListener(
    'contextmenu',
    (event) => {
      if (isControl(event.target)) return;
      event.preventDefault();
      // `Press` detects a long press by touch itself.
      if (isFinger(event)) return;
      press.cancel();
      // The menu key has no pointer position, so the menu is for the focused mark.
      const focused = event.button === 2 || event.ctrlKey ? null : context.focus();
      const at = placeOf(context, event);
      context.openMenu(focused ?? selectionOf(hitTest(context, event.target, at, false)), at);
    },
    { signal },
  );

  // Assistive technology presses buttons without a pointer.
  root.addEventListener(
    'click',
    (event) => {
      if (event.detail !== 0 || isControl(event.target)) return;
      const thing = selectionOf(hitTest(context, event.target, { x: -1000, y: -1000 }, false));
      if (thing) context.session.select(thing);
    },
    { signal },
  );
}

function hover(context: StageContext, thing: Selection | null): void {
  const { store } = context.session;
  const before = store.getState().hover;
  if (before?.kind === thing?.kind && before?.id === thing?.id) return;
  store.setState({ hover: thing });
}
