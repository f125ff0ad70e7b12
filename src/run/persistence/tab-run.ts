/**
 * Reads the run that a tab has saved in `sessionStorage` to survive a reload. This file is in the initial bundle; the
 * code that saves the run, `kept-run.ts`, is loaded lazily.
 */
import type { KeptRun } from '../state/source.ts';
import { normalizeHash } from './route.ts';
import { tryStorage } from '../../base/util/storage.ts';

export const TAB_KEY = 'netsplit.run';

/** Whether the page was reloaded or reached with the browser's Back or Forward button, rather than newly opened. */
export function isReturn(): boolean {
  const [navigation] = performance.getEntriesByType('navigation');
  return navigation !== undefined && 'type' in navigation && navigation.type !== 'navigate';
}

/** The run that this tab had open before a reload; null for a newly opened page. */
export function keptRun(): KeptRun | null {
  if (!isReturn()) return null;
  const kept = tryStorage((): unknown => JSON.parse(sessionStorage.getItem(TAB_KEY) ?? 'null'));
  return isKept(kept) ? { ...kept, hash: normalizeHash(kept.hash) } : null;
}

/** Checks only the rough shape of a stored run; the worker later validates its recording like an imported one. */
export function isKept(value: unknown): value is KeptRun {
  const { id, writer, hash, own, recording } = (value ?? {}) as Partial<KeptRun>;
  return [id, writer, hash].every((name) => typeof name === 'string') && typeof own === 'boolean' && !!recording;
}
