import type { Selection } from '../../run/state/types.ts';
import type { StageContext } from './context.ts';
import { HoverAction } from './hover-action.ts';
import {
  isControl,
  isFinger,
  isMousePan,
  listenToPresses,
  placeOf,
  type Press,
  type Surface,
} from '../gestures/press.ts';
import { beginGesture } from './begin-gesture.ts';
import { selectionOf, hitTest, type Hit } from './hit-test.ts';
import { mountZoom } from './zoom.ts';
import { addNode, openNameField } from './edits.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';

/** Mouse, pen and touch input on the stage. */
export function mountGestures(context: StageContext): void {
  const press = listenToPresses(surfaceOf(context), context.closed);
  listenToHovering(context, press);
  listenToAssistiveClicks(context);
  const stopZoom = mountZoom(context.root, context.camera, (event) => {
    if (isControl(event.target) || press.holds) return false;
    return event instanceof MouseEvent ? isMousePan(context.root, event) : true;
  });
  context.closed.addEventListener('abort', stopZoom);
}

function surfaceOf(context: StageContext): Surface<Hit> {
  return {
    root: context.root,
    hitTest(event, at) {
      // The menu key has no pointer position, so the menu is for the focused mark.
      const isMenuKey = event.type === 'contextmenu' && event.button !== 2 && !event.ctrlKey;
      return (isMenuKey ? context.focus.target : null) ?? hitTest(context, event.target, at, isFinger(event));
    },
    begin: (hit, at, event) => beginGesture(context, hit, at, event),
    doubleClick(hit, at) {
      if (context.tool() !== 'select') return;
      const thing = selectionOf(hit);
      if (thing) openNameField(context, thing);
      else addNode(context, at);
    },
    openMenu(hit, at) {
      void importWithRetry(() => import('./menu.ts')).then(({ openMenu }) => openMenu(context, selectionOf(hit), at));
    },
  };
}

function listenToHovering(context: StageContext, press: Press<Hit>): void {
  const { root, closed: signal } = context;
  const action = new HoverAction(context);
  const move = (event: PointerEvent): void => {
    if (press.isDown || action.contains(event.target)) return;
    const at = placeOf(root, event);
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

/** Assistive technology presses buttons without a pointer. */
function listenToAssistiveClicks(context: StageContext): void {
  const select = (event: MouseEvent): void => {
    if (event.detail !== 0 || isControl(event.target)) return;
    const thing = selectionOf(hitTest(context, event.target, { x: -1000, y: -1000 }, false));
    if (thing) context.session.select(thing);
  };
  context.root.addEventListener('click', select, { signal: context.closed });
}

function hover(context: StageContext, thing: Selection | null): void {
  const { store } = context.session;
  const before = store.getState().hover;
  if (before?.kind === thing?.kind && before?.id === thing?.id) return;
  store.setState({ hover: thing });
}
