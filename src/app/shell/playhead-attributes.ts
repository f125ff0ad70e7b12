import { pendingWork } from '../../base/util/pending-work.ts';
import type { Session } from '../../run/state/types.ts';

/** A page that plays may never run out of tasks: it is waited for so long (ms). */
const BUSY_MAX = 250;

/** @returns cancels it */
function afterQueuedTasks(work: () => void): () => void {
  if (typeof requestIdleCallback === 'function') {
    const handle = requestIdleCallback(work, { timeout: BUSY_MAX });
    return () => cancelIdleCallback(handle);
  }
  const timer = setTimeout(work, 20);
  return () => clearTimeout(timer);
}

function isIdle({ store }: Session): boolean {
  const { idle, playing } = store.getState();
  const { modules, answers } = pendingWork.getState();
  // A run that plays asks the worker without end.
  return idle && modules === 0 && (playing || answers === 0);
}

/**
 * Writes where the playhead is onto an element, past React: `data-event`, `data-time` (ns), and `data-idle` while no
 * picture, module or answer of the worker is pending. Whoever drives the page from outside reads them.
 */
export function writePlayheadAttributes(element: HTMLElement, session: Session): () => void {
  const { player, store } = session;
  let wasIdle: boolean | undefined;
  let cancel: (() => void) | undefined;
  const showPlayhead = (): void => {
    const { event, time } = player.playhead;
    element.dataset['event'] = String(event);
    element.dataset['time'] = String(time);
  };
  const showIdle = (): void => {
    if (isIdle(session) === wasIdle) return;
    wasIdle = isIdle(session);
    cancel?.();
    // Idle is said of the playhead that stands here, not of the one that the next picture brings.
    showPlayhead();
    element.dataset['idle'] = 'false';
    // Finished work may begin more, once React has rendered its result.
    if (wasIdle) cancel = afterQueuedTasks(() => (element.dataset['idle'] = 'true'));
  };
  showIdle();
  const stops = [player.onFrame(showPlayhead), store.subscribe(showIdle), pendingWork.subscribe(showIdle)];
  return () => {
    cancel?.();
    for (const stop of stops) stop();
  };
}
