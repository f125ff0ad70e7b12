/**
 * A write-ahead copy of records on their way into IndexedDB. A write to IndexedDB dies with its tab, but `localStorage`
 * is written at once, so the next page that uses the recent runs stores what a closed tab has left here.
 */
import { isObject, type Json } from '../../../workers/core/util/json.ts';
import { isKept } from './tab-run.ts';
import type { RecentRun, Version } from './types.ts';

const PREFIX = 'netsplit.pending-run ';

export type PendingRun = { readonly run: RecentRun; readonly from: Version | null };

/** Another tab may have put a later state under the key meanwhile. */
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
    // This storage is refused or full. IndexedDB may still take the record.
    return () => {};
  }
}

function parsePendingRun(text: string): PendingRun | null {
  try {
    const value: Json = JSON.parse(text);
    return isObject(value) && isKept(value['run']) ? (value as PendingRun) : null;
  } catch {
    return null;
  }
}

/** The records that wait to be written to IndexedDB, the oldest first. */
export function listPendingRuns(): readonly (PendingRun & { readonly remove: () => void })[] {
  try {
    const keys = Array.from({ length: localStorage.length }, (_, at) => localStorage.key(at) ?? '');
    return keys
      .filter((key) => key.startsWith(PREFIX))
      .flatMap((key) => {
        const text = localStorage.getItem(key) ?? '';
        const pending = parsePendingRun(text);
        return pending ? [{ ...pending, remove: () => removeUnchanged(key, text) }] : [];
      })
      .sort((a, b) => a.run.at - b.run.at);
  } catch {
    return [];
  }
}
