/** Transaction ids: the leader's epoch, and a counter that restarts with each epoch. */
import type { Zxid } from './state.ts';

const COUNTERS = 0x1_0000_0000;

export function zxidOf(epoch: number, counter: number): Zxid {
  return epoch * COUNTERS + counter;
}

export function epochOf(zxid: Zxid): number {
  return Math.floor(zxid / COUNTERS);
}

/** A zxid as a server's log prints it: `0x200000001`. */
export function zxidText(zxid: Zxid): string {
  return `0x${zxid.toString(16)}`;
}

/** A zxid as a string that sorts like the number. */
export function logKey(zxid: Zxid): string {
  return zxid.toString(16).padStart(14, '0');
}
