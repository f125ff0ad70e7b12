/** The entries of a cache: they expire after a time, and the least recently used one makes room. */
import { emptyNumberMap, numberMapFirst, numberMapRemove, numberMapSet } from '../../../core/util/number-map.ts';
import { emptyTable, tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { DAY, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { Cache, Config } from './state.ts';

/** The protocol and the part `cache` both take these settings. */
export const cacheSettings = {
  /** Entries of one cache instance; the least recently used one is evicted. */
  size: { type: 'integer', default: 10_000, minimum: 1, maximum: 1_000_000 },
  /** 0: entries do not expire. */
  ttl: { type: 'duration', default: 0, maximum: 100 * DAY },
  /** Misses of one key share one call. */
  coalescing: { type: 'boolean', default: false },
  /** How callers spread the keys. When an instance leaves, `modulo` moves most keys, and `consistent` only its own. */
  hashing: { type: 'text', choices: ['modulo', 'consistent'], default: 'modulo', fixed: true, isAdded: true },
} as const satisfies Settings;

/** The endpoints of a look-aside cache. A write's `set` removes the key. */
export const CACHE_GET = 'get';
export const CACHE_SET = 'set';

/** How long callers wait for the one that missed first (Nishtala et al., "Scaling Memcache at Facebook", 3.2.1). */
export const LEASE_TIME = 10 * SECOND;

export const emptyCache: Cache = {
  entries: emptyTable(),
  byUse: emptyNumberMap(),
  uses: 0,
  fetching: emptyTable(),
  hits: 0,
  misses: 0,
};

/** Key by key: a warm start looks up thousands of keys, and a spread takes several times as long. */
function cacheWith(cache: Cache, changes: Partial<Omit<Cache, 'fetching'>>): Cache {
  return {
    entries: changes.entries ?? cache.entries,
    byUse: changes.byUse ?? cache.byUse,
    uses: changes.uses ?? cache.uses,
    fetching: cache.fetching,
    hits: changes.hits ?? cache.hits,
    misses: changes.misses ?? cache.misses,
  };
}

/** The clock and the settings of the process that holds the cache. Every operation gets both. */
type Host = { readonly monotonic: Nanoseconds; readonly config: Config };

/** Looks a key up, and counts the hit or the miss. */
export function lookedUp(cache: Cache, key: string, self: Host): { readonly cache: Cache; readonly isHit: boolean } {
  const entry = tableGet(cache.entries, key);
  if (!entry || (entry.expires !== null && entry.expires <= self.monotonic)) {
    return { cache: cacheWith(without(cache, key), { misses: cache.misses + 1 }), isHit: false };
  }
  return { cache: cacheWith(used(cache, key, entry.expires), { hits: cache.hits + 1 }), isHit: true };
}

export function stored(cache: Cache, key: string, self: Host): Cache {
  const { size, ttl } = self.config;
  let after = used(cache, key, ttl === 0 ? null : self.monotonic + ttl);
  while (after.entries.size > size) after = without(after, numberMapFirst(after.byUse)!);
  return after;
}

/** The cache after a write to `key`. */
export function invalidated(cache: Cache, key: string, _self: Host): Cache {
  return without(cache, key);
}

function without(cache: Cache, key: string): Cache {
  const entry = tableGet(cache.entries, key);
  if (!entry) return cache;
  return cacheWith(cache, {
    entries: tableRemove(cache.entries, key),
    byUse: numberMapRemove(cache.byUse, entry.used),
  });
}

function used(cache: Cache, key: string, expires: Nanoseconds | null): Cache {
  const uses = cache.uses + 1;
  const before = tableGet(cache.entries, key);
  const others = before ? numberMapRemove(cache.byUse, before.used) : cache.byUse;
  const entries = tableSet(cache.entries, key, { expires, used: uses });
  return cacheWith(cache, { entries, byUse: numberMapSet(others, uses, key), uses });
}
