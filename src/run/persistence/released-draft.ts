/**
 * Migrates drafts from before they were part of a run's record: code from `localStorage`, YAML from `sessionStorage`.
 */

/** Returns the old draft of a URL, and deletes it. */
export function takeReleasedDraft(hash: string, isCode: boolean): string | null {
  const key = `netsplit.draft${hash}`;
  try {
    const storage = isCode ? localStorage : sessionStorage;
    const text = storage.getItem(key);
    storage.removeItem(key);
    return text;
  } catch {
    // Storage is refused.
    return null;
  }
}
