/** Turns a process's state into the `ProcessView` that the page draws. */
import type { Ring, ProcessView } from '../model/presentation/process-view.ts';
import type { ProcessRecord } from './world.ts';

/**
 * What the page draws for a process, including the countdown ring of a timer.
 * @returns null while the process is not running
 */
export function processView(process: ProcessRecord): ProcessView | null {
  const { state } = process;
  if (state === undefined) return null;
  const shown = process.entry.presenter;
  const timer = shown.ring?.(state) ?? null;
  const ring = timer === null ? null : ringOf(process, timer);
  return ring === null ? shown.project(state) : { ...shown.project(state), ring };
}

/** The start and expiry of a timer; null if the timer is not set. */
function ringOf(process: ProcessRecord, timer: string): Ring | null {
  const entry = process.timers.get(timer);
  return entry?.work.kind === 'timer' ? { from: entry.work.setAt, until: entry.work.due } : null;
}
