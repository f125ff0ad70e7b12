import type { Requests, Settings } from '../../../core/model/setting.ts';
import { DAY, MICROSECOND, MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** A stream of packets between the nodes `from` and `to`; without these two, nothing is sent. */
export const probeSettings = {
  from: { type: 'node', default: '' },
  to: { type: 'node', default: '' },
  /** When the first packet leaves. */
  start: { type: 'duration', default: SECOND, maximum: DAY },
  interval: { type: 'duration', default: 20 * MILLISECOND, minimum: 10 * MICROSECOND, maximum: DAY },
  /** Bytes of data in a packet. */
  size: { type: 'integer', default: 1000, minimum: 0, maximum: 10_000_000 },
  /** The total number of packets; 0: unlimited. */
  count: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000, limitsLoad: true },
} as const satisfies Settings;

export const probeRequests = { ping: { to: { type: 'node' } } } as const satisfies Requests;
