/** Records when a run could not be stored, by its URL, so that an older stored state does not pass for the latest. */

const keyOf = (hash: string): string => `netsplit.failed-write ${hash}`;

/** @param at null once a write has succeeded */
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
