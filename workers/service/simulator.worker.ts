import { expose } from 'comlink';
import type { Alive } from './contract.ts';
import { withShortForm } from './short-form.ts';
import { createSimulator } from './simulator.ts';
import { createCatalog } from '../protocols/catalog.ts';
import { familyLoaders } from '../protocols/families.ts';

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

holdLock();
