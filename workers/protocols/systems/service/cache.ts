/** The entries of a cache: they expire after a time, and the least recently used one makes room. */
import type { Nanoseconds } from '../../../core/model/time.ts';
import { emptyTable, tableFirst, tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import { numberKey } from '../../shared/streams/message-id.ts';
import type { Cache, Config } from './state.ts';

export const emptyCache: Cache = {
  entries: emptyTable(),
  byUse: emptyTable(),
  uses: 0,
  fetching: emptyTable(),
  hits: 0,
  misses: 0,
};

/** Looks a key up, and counts the hit or the miss. */
export function lookedUp(
  cache: Cache,
  key: string,
  now: Nanoseconds,
): { readonly cache: Cache; readonly isHit: boolean } {
  const entry = tableGet(cache.entries, key);
  if (!entry || (entry.expires !== null && entry.expires <= now)) {
    return { cache: { ...without(cache, key), misses: cache.misses + 1 }, isHit: false };
  }
  return { cache: { ...used(cache, key, entry.expires), hits: cache.hits + 1 }, isHit: true };
}

export function stored(cache: Cache, key: string, now: Nanoseconds, { size, ttl }: Config): Cache {
  let after = used(cache, key, ttl === 0 ? null : now + ttl);
  while (after.entries.size > size) after = without(after, tableFirst(after.byUse)!.value);
  return after;
}

export function without(cache: Cache, key: string): Cache {
  const entry = tableGet(cache.entries, key);
  if (!entry) return cache;
  return { ...cache, entries: tableRemove(cache.entries, key), byUse: tableRemove(cache.byUse, numberKey(entry.used)) };
}

function used(cache: Cache, key: string, expires: Nanoseconds | null): Cache {
  const uses = cache.uses + 1;
  const before = tableGet(cache.entries, key);
  const others = before ? tableRemove(cache.byUse, numberKey(before.used)) : cache.byUse;
  const entries = tableSet(cache.entries, key, { expires, used: uses });
  return { ...cache, entries, byUse: tableSet(others, numberKey(uses), key), uses };
}
