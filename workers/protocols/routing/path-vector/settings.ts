import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** Defaults of BGP-4 (RFC 4271, section 10). */
export const pathVectorSettings = {
  /** The networks that originate a route to themselves; empty: all. */
  origins: { type: 'node', list: true, default: [], fixed: true },
  /** `P>C` makes P the provider of C, and all other neighbours are then peers. If empty, all routes are exported. */
  providers: { type: 'text', between: '>', list: true, default: [], fixed: true },
  /** Networks that export to all neighbours what only their customers should get: a route leak. */
  leaks: { type: 'node', list: true, default: [] },
  /**
   * The paths that a network permits, the best first, such as `1 3 0` and `1 0` for network 1. A network without a
   * ranking permits any path. A space within a name has a backslash before it.
   */
  rankings: { type: 'text', between: ' ', list: true, default: [], fixed: true },
  /** Two updates to one neighbour are at least this far apart; up to a quarter less, at random. */
  advertisementInterval: { type: 'duration', default: 30 * SECOND, minimum: 0, maximum: DAY },
  keepaliveInterval: { type: 'duration', default: 30 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** Silence after which a session ends. */
  holdTime: { type: 'duration', default: 90 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** Whether the sum of link costs ranks above the length of the AS path (AIGP, RFC 7311). */
  aigp: { type: 'boolean', default: false, fixed: true },
  /** Whether all equally good paths are used (multipath). Only the first is announced. */
  equalPaths: { type: 'boolean', default: false },
  /** The followed destination: every network shows its path to this one. Empty: none. */
  destination: { type: 'node', default: '', live: { at: null, here: true } },
} as const satisfies Settings;
