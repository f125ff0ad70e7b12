import { expose } from 'comlink';
import type { Alive, Blocked } from './contract.ts';
import { withShortForm } from './short-form.ts';
import { createSimulator } from './simulator.ts';
import { createCatalog } from '../protocols/catalog.ts';
import { familyLoaders } from '../protocols/families.ts';
import { watchers } from '../io/code/watchdog.ts';
import type { RunningCode } from '../core/model/fault.ts';

/**
 * The memory budget for state snapshots (bytes). It is lower than on the command line, because a browser lets garbage
 * grow to four times the live data. Lowering it much further would increase memory use: one snapshot of the largest
 * network takes three quarters of this budget, and with too few snapshots every seek needs a long replay.
 */
const KEYFRAME_BUDGET = 104 * 1024 * 1024;

// No code may run until the page's handshake has supplied a way to ask for consent.
const catalog = { ...withShortForm(createCatalog(familyLoaders)), mayRun: async () => false };
expose(createSimulator(catalog, KEYFRAME_BUDGET));

/** Holds a Web Lock, by which the page notices if the browser ends the worker silently. */
function holdLock(): void {
  // The Web Locks API exists only in secure contexts (HTTPS or localhost).
  if (!('locks' in navigator)) return;
  const alive: Alive = { lock: `netsplit ${crypto.randomUUID()}` };
  const held = navigator.locks.request(alive.lock, () => {
    postMessage(alive);
    return new Promise(() => {});
  });
  // If the lock is refused, as in a sandboxed frame, the page can detect the worker's death only by error events.
  held.catch(() => {});
}

/** A user's code that blocks the worker for longer than this (ms) is reported to the page. */
const BLOCKED_AFTER = 250;

/**
 * Tells the page which code is blocking the worker. A blocked worker cannot receive Stop, so the page terminates the
 * worker and must not start that code again.
 */
function reportBlocking(): void {
  const tell = (blocked: Blocked): void => postMessage(blocked);
  let blocking: { readonly since: number; told?: RunningCode } | null = null;
  const end = (): void => {
    if (blocking?.told !== undefined) tell({ blockedBy: null, isStopped: false });
    blocking = null;
  };
  watchers.add((running, isStopped) => {
    if (!blocking) setTimeout(end);
    blocking ??= { since: performance.now() };
    const isTold = blocking.told?.code === running.code && blocking.told.isLoading === running.isLoading;
    if (!isStopped && (isTold || performance.now() - blocking.since < BLOCKED_AFTER)) return;
    blocking.told = running;
    tell({ blockedBy: running, isStopped });
  });
}

holdLock();
reportBlocking();
