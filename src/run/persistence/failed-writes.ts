/**
 * Records, by a run's URL hash, when saving the run failed, so that an older saved state can be flagged as outdated.
 */

const keyOf = (hash: string): string => `netsplit.failed-write ${hash}`;

/** @param at the time of the state that could not be saved; null clears the entry after a successful write */
export function noteFailedWrite(hash: string, at: number | null): void {
  try {
    if (at === null) localStorage.removeItem(keyOf(hash));
    else localStorage.setItem(keyOf(hash), String(at));
  } catch {
    // `localStorage` is refused too. The user has already been told that the write failed.
  }
}

export function hasFailedSince(hash: string, at: number): boolean {
  try {
    return Number(localStorage.getItem(keyOf(hash))) > at;
  } catch {
    return false;
  }
}
