/**
 * Migrates editor drafts that earlier releases stored on their own: code in `localStorage`, YAML in `sessionStorage`.
 */
import { tryStorage } from '../../base/util/storage.ts';

/** Returns the draft that an earlier release stored for this URL hash, and deletes it from storage. */
export function takeReleasedDraft(hash: string, isCode: boolean): string | null {
  const key = `netsplit.draft${hash}`;
  return tryStorage(() => {
    const storage = isCode ? localStorage : sessionStorage;
    const text = storage.getItem(key);
    storage.removeItem(key);
    return text;
  });
}
