import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** Defaults of RIP version 2 (RFC 2453, sections 3.8 and 3.10). */
export const distanceVectorSettings = {
  /** A distance of this or more means: not reachable. */
  infinity: { type: 'integer', default: 16, minimum: 2, maximum: 1_000_000_000, fixed: true },
  /** How a route is advertised to its own next hop: with its metric, not at all, or as infinite (poisoned reverse). */
  splitHorizon: {
    type: 'text',
    default: 'poisoned',
    follows: ({ tables }) => (tables ? 'off' : undefined),
    choices: ['off', 'simple', 'poisoned'],
    live: { at: null, groups: [{ id: 'horizon', choices: ['off', 'simple', 'poisoned'] }] },
  },
  updateInterval: { type: 'duration', default: 30 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** Each interval is longer or shorter by a random time of at most this, so that routers do not fall into step. */
  updateJitter: { type: 'duration', default: 5 * SECOND, maximum: DAY },
  /** Whether a change is advertised at once, without waiting for the next regular update. */
  triggeredUpdates: { type: 'boolean', default: true },
  /** After a triggered update, the next one waits for a random time between these two. */
  triggeredWaitMin: { type: 'duration', default: SECOND, minimum: 0, maximum: DAY },
  triggeredWaitMax: { type: 'duration', default: 5 * SECOND, minimum: 0, maximum: DAY },
  /** How long a route stays valid without being refreshed. */
  routeTimeout: { type: 'duration', default: 180 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** How long a lost route is still advertised as unreachable. */
  garbageCollection: { type: 'duration', default: 120 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** Whether all equal-cost next hops are kept. RFC 2453 does not ask for this, but some routers do it. */
  equalPaths: { type: 'boolean', default: false },
  /** The followed destination: every router shows its distance to this one. Empty: none. */
  destination: { type: 'node', default: '', live: { at: null, here: true } },
  /**
   * The routers' tables at the start: `{ B: { N1: [7, A], N2: 1 } }`. With them a router sends updates only on the
   * request `advertise`, keeps one next hop for each destination, and lets no route time out. `definition.ts` adds
   * their check, because the first screen loads this file.
   */
  tables: { type: 'json', default: null, fixed: true, isAdded: true },
} as const satisfies Settings;
