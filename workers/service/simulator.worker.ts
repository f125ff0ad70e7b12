import { expose } from 'comlink';
import type { Alive, Blocked } from './contract.ts';
import { withShortForm } from './short-form.ts';
import { createSimulator } from './simulator.ts';
import { createCatalog } from '../protocols/catalog.ts';
import { familyLoaders } from '../protocols/families.ts';
import { watchers } from '../io/code/watchdog.ts';
import type { RunningCode } from '../core/model/fault.ts';

/**
 * A page has less to spare than a terminal: its engine lets garbage grow to four times what is kept. Much less than
 * this costs more memory, not less: of the largest network one keyframe is three quarters of it, and without some
 * between, replays are long.
 */
const KEYFRAME_BUDGET = 104 * 1024 * 1024;

// No code runs unless the page, which says so in its handshake, has been asked.
const catalog = { ...withShortForm(createCatalog(familyLoaders)), mayRun: async () => false };
expose(createSimulator(catalog, KEYFRAME_BUDGET));

/** A browser may end a worker without a word to its page. */
function holdLock(): void {
  // Only pages from HTTPS or this machine have locks.
  if (!('locks' in navigator)) return;
  const alive: Alive = { lock: `netsplit ${crypto.randomUUID()}` };
  const held = navigator.locks.request(alive.lock, () => {
    postMessage(alive);
    return new Promise(() => {});
  });
  // Refused, as in a sandbox: the page hears of errors only.
  held.catch(() => {});
}

/** Code that runs for longer without a pause (ms) is reported to the page. */
const BLOCKED_AFTER = 250;

/** A worker that runs code cannot hear Stop. The page then ends it, and has to know which code not to start again. */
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
