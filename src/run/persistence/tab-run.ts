/**
 * Reads the run that a tab has stored for a reload. This file is in the first script; the writer, `kept-run.ts`, loads
 * later.
 */
import type { KeptRun } from '../state/source.ts';
import { normalizeHash } from './route.ts';

export const TAB_KEY = 'netsplit.run';

/** Whether the page was reloaded or reached through the history, rather than newly opened. */
export function isReturn(): boolean {
  const [navigation] = performance.getEntriesByType('navigation');
  return navigation !== undefined && 'type' in navigation && navigation.type !== 'navigate';
}

/** The run that this tab had open before a reload; null for a newly opened page. */
export function keptRun(): KeptRun | null {
  if (!isReturn()) return null;
  try {
    const kept: unknown = JSON.parse(sessionStorage.getItem(TAB_KEY) ?? 'null');
    return isKept(kept) ? { ...kept, hash: normalizeHash(kept.hash) } : null;
  } catch {
    // Storage is refused, or holds foreign data.
    return null;
  }
}

/** Only a rough check of the record: the worker validates the recording like an imported one. */
export function isKept(value: unknown): value is KeptRun {
  return (
    typeof value === 'object' &&
    value !== null &&
    'id' in value &&
    typeof value.id === 'string' &&
    'writer' in value &&
    typeof value.writer === 'string' &&
    'hash' in value &&
    typeof value.hash === 'string' &&
    'own' in value &&
    typeof value.own === 'boolean' &&
    'recording' in value
  );
}
