import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MICROSECOND } from '../../../core/model/time.ts';

/**
 * A program on `from` sends bytes to one on `to`. Settings that TCP also has share its names, so that either can
 * replace the other.
 */
export const udpSettings = {
  from: { type: 'node', default: '', fixed: true },
  to: { type: 'node', default: '', fixed: true },
  bytes: { type: 'integer', default: 0, minimum: 0, maximum: 1_000_000_000_000, fixed: true },
  /** The most bytes of data in a datagram: an Ethernet frame's 1,500 without IP 20 and UDP 8. */
  datagramBytes: { type: 'integer', default: 1472, minimum: 1, maximum: 65_507, fixed: true },
  /** The time between two datagrams: nothing but the program holds them back. */
  interval: { type: 'duration', default: 100 * MICROSECOND, minimum: MICROSECOND, maximum: DAY },
  /** Which datagrams of `from` are lost on the way, counted from 1. */
  lose: { type: 'integer', list: true, default: [], minimum: 1 },
} as const satisfies Settings;
