import { pendingWork } from '../../base/util/pending-work.ts';
import type { Session } from '../../run/state/types.ts';

/** The longest wait for queued tasks (ms). */
const BUSY_MAX = 250;

/** @returns a function that cancels the work */
function afterQueuedTasks(work: () => void): () => void {
  if (typeof requestIdleCallback === 'function') {
    const handle = requestIdleCallback(work, { timeout: BUSY_MAX });
    return () => cancelIdleCallback(handle);
  }
  const timer = setTimeout(work, 20);
  return () => clearTimeout(timer);
}

function readStatus({ store }: Session): 'busy' | 'computing' | 'done' {
  const { idle, playing } = store.getState();
  const { modules, answers, tapes } = pendingWork.getState();
  // A playing run always has a pending request to the worker.
  if (!idle || modules > 0 || (answers > 0 && !playing)) return 'busy';
  return tapes > 0 ? 'computing' : 'done';
}

/**
 * Writes the playhead to an element, bypassing React, for scripts that drive the page: `data-event` and `data-time`
 * (ns). `data-idle` means that no picture, module or worker reply is pending, and `data-computing` that the run has not
 * been computed to its end yet.
 */
export function writePlayheadAttributes(element: HTMLElement, session: Session): () => void {
  const { player, store } = session;
  let shown: ReturnType<typeof readStatus> | undefined;
  let cancel: (() => void) | undefined;
  const showPlayhead = (): void => {
    const { event, time } = player.playhead;
    element.dataset['event'] = String(event);
    element.dataset['time'] = String(time);
  };
  const showStatus = (): void => {
    const status = readStatus(session);
    if (status === shown) return;
    shown = status;
    cancel?.();
    // Write the playhead first, so that `data-idle` refers to the current position.
    showPlayhead();
    const write = (): void => {
      element.dataset['idle'] = String(status !== 'busy');
      element.dataset['computing'] = String(status !== 'done');
    };
    // Finished work may start more work once React has rendered. During playback the task queue never empties.
    if (status === 'busy' || store.getState().playing) write();
    else cancel = afterQueuedTasks(write);
  };
  element.dataset['idle'] = 'false';
  showStatus();
  const stops = [player.onFrame(showPlayhead), store.subscribe(showStatus), pendingWork.subscribe(showStatus)];
  return () => {
    cancel?.();
    for (const stop of stops) stop();
  };
}
