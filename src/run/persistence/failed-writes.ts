/**
 * Records, by a run's URL hash, when saving the run failed, so that an older saved state can be flagged as outdated.
 */
import { tryStorage } from '../../base/util/storage.ts';

const keyOf = (hash: string): string => `netsplit.failed-write ${hash}`;

/** @param at the time of the state that could not be saved; null clears the entry after a successful write */
export function noteFailedWrite(hash: string, at: number | null): void {
  // `localStorage` may be refused too. The user has already been told that the write failed.
  if (at === null) tryStorage(() => localStorage.removeItem(keyOf(hash)));
  else tryStorage(() => localStorage.setItem(keyOf(hash), String(at)));
}

export function hasFailedSince(hash: string, at: number): boolean {
  return Number(tryStorage(() => localStorage.getItem(keyOf(hash)))) > at;
}
