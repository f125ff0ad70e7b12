/**
 * A write-ahead log in `localStorage` for runs that are being saved to IndexedDB. Closing a tab aborts its IndexedDB
 * writes, but `localStorage` is synchronous, so the next page can finish the writes that a closed tab left here.
 */
import { isObject, type Json } from '../../../workers/core/util/json.ts';
import { isKept } from './tab-run.ts';
import type { RecentRun, Version } from './types.ts';
import { tryStorage } from '../../base/util/storage.ts';

const PREFIX = 'netsplit.pending-run ';

export type PendingRun = { readonly run: RecentRun; readonly from: Version | null };

/** Removes the entry only if it still holds `text`: another tab may have written a later state under the same key. */
function removeUnchanged(key: string, text: string): void {
  if (localStorage.getItem(key) === text) localStorage.removeItem(key);
}

/**
 * Stores a write-ahead copy of a record.
 * @returns a function that removes the copy
 */
export function addPendingRun(pending: PendingRun): () => void {
  const key = `${PREFIX}${pending.run.writer} ${pending.run.id}`;
  try {
    const text = JSON.stringify(pending);
    localStorage.removeItem(key);
    localStorage.setItem(key, text);
    return () => removeUnchanged(key, text);
  } catch {
    // `localStorage` is refused or full. The write to IndexedDB may still succeed without this copy.
    return () => {};
  }
}

/** The records that wait to be written to IndexedDB, the oldest first. */
export function listPendingRuns(): readonly (PendingRun & { readonly remove: () => void })[] {
  const keys = tryStorage(() => Array.from({ length: localStorage.length }, (_, at) => localStorage.key(at) ?? ''));
  return (keys ?? [])
    .filter((key) => key.startsWith(PREFIX))
    .flatMap((key) => tryStorage(() => readPendingRun(key)) ?? [])
    .sort((a, b) => a.run.at - b.run.at);
}

function readPendingRun(key: string) {
  const text = localStorage.getItem(key) ?? '';
  const value: Json = JSON.parse(text);
  if (!isObject(value) || !isKept(value['run'])) return null;
  return { ...(value as PendingRun), remove: () => removeUnchanged(key, text) };
}
