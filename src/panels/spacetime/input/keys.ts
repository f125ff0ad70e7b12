/** The diagram's own keys. The keys for time, cause and effect are handled by the page. */
import { preferences } from '../../../base/preferences/preferences.ts';

export type KeyHandlers = {
  /** Moves the focus to the next lifeline. */
  walk(direction: 1 | -1): void;
  /** Steps to the focused lifeline's next event. @returns whether a lifeline has the focus */
  step(direction: 1 | -1): boolean;
  /** Zooms around the playhead by a factor (below 1 zooms in); null resets the zoom. */
  zoom(factor: number | null): void;
  /** Stops following a node. @returns whether a node was followed */
  release(): boolean;
};

const ZOOM_STEP = 1.5;

/** @returns a function that removes the listener, or a retained element would keep the run in memory */
export function mountKeys(root: HTMLElement, handlers: KeyHandlers): () => void {
  const listen = (event: KeyboardEvent): void => {
    if (event.metaKey || event.ctrlKey || event.altKey || !press(event, handlers)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  root.addEventListener('keydown', listen);
  return () => root.removeEventListener('keydown', listen);
}

/** @returns whether the key was handled */
function press({ key, shiftKey }: KeyboardEvent, handlers: KeyHandlers): boolean {
  switch (key) {
    case 'ArrowDown':
    case 'ArrowUp':
      handlers.walk(key === 'ArrowDown' ? 1 : -1);
      return true;
    case 'ArrowLeft':
    case 'ArrowRight':
      return shiftKey && handlers.step(key === 'ArrowRight' ? 1 : -1);
    case 'Escape':
      return handlers.release();
    default:
      return preferences.getState().singleKeys && moveView(key, shiftKey, handlers);
  }
}

function moveView(key: string, shiftKey: boolean, handlers: KeyHandlers): boolean {
  if (key === '0') handlers.zoom(null);
  else if (key.toLowerCase() === 'z') handlers.zoom(shiftKey ? ZOOM_STEP : 1 / ZOOM_STEP);
  else return false;
  return true;
}
