import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** Defaults of BGP-4 (RFC 4271, section 10). */
export const pathVectorSettings = {
  /** Who announces itself; empty: everybody. */
  origins: { type: 'node', list: true, default: [], fixed: true },
  /**
   * Who sells to whom: `P>C` makes P the provider of C. Where some are named, all other neighbours are peers; where
   * none are, everybody tells everybody all.
   */
  providers: { type: 'text', between: '>', list: true, default: [], fixed: true },
  /** Those who tell everybody what only their customers should hear: a route leak. */
  leaks: { type: 'node', list: true, default: [] },
  /**
   * Ways that a network allows, the best first, such as `1 3 0` and `1 0` for network 1. One for which none stand takes
   * any way. A space within a name has a backslash before it.
   */
  rankings: { type: 'text', between: ' ', list: true, default: [], fixed: true },
  /** Two updates to one neighbour are at least this far apart; up to a quarter less, at random. */
  advertisementInterval: { type: 'duration', default: 30 * SECOND, minimum: 0, maximum: DAY },
  keepaliveInterval: { type: 'duration', default: 30 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** Silence after which a session ends. */
  holdTime: { type: 'duration', default: 90 * SECOND, minimum: MILLISECOND, maximum: DAY },
  /** Whether the sum of link costs ranks above the length of the AS path (AIGP, RFC 7311). */
  aigp: { type: 'boolean', default: false, fixed: true },
  /** Whether all equally good ways are used; neighbours are told of the first. */
  equalPaths: { type: 'boolean', default: false },
  /** The network whose ways all others show; empty: none. */
  destination: { type: 'node', default: '', live: { at: null, here: true } },
} as const satisfies Settings;
