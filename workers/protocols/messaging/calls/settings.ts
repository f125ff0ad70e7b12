import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND } from '../../../core/model/time.ts';

/** The call chain, the services' handling times, and the client's deadline. */
export const callsSettings = {
  /** The client, and the services in the order in which each calls the next. */
  chain: { type: 'node', list: true, default: [], fixed: true },
  start: { type: 'duration', default: 0, maximum: DAY },
  /** Calls of the client, and the time from one to the next. */
  calls: { type: 'integer', default: 1, minimum: 1, maximum: 1_000_000 },
  interval: { type: 'duration', default: 200 * MILLISECOND, minimum: MILLISECOND, maximum: DAY },
  /** Each service's working time before it calls on or answers; the last value applies to the remaining services. */
  handling: { type: 'duration', list: true, default: [20 * MILLISECOND], maximum: DAY },
  /** How long the client waits; 0: for ever. */
  deadline: { type: 'duration', default: 0, maximum: DAY },
  /** The client cancels each call after this time; 0: never. */
  cancelAfter: { type: 'duration', default: 0, maximum: DAY },
  /** Whether a service passes its remaining deadline on to the next one. */
  propagates: { type: 'boolean', default: true },
  /** Whether a handler stops when its call was cancelled: the library cannot stop it. */
  heeds: { type: 'boolean', default: true },
  /** When the first service shuts down: calls in work are finished, new ones refused; 0: never. */
  shutDownAt: { type: 'duration', default: 0, maximum: DAY },
} as const satisfies Settings;
