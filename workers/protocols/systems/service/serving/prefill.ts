/** Fills a cache at the start of a run, by passing earlier requests through it. */
import { SECOND } from '../../../../core/model/time.ts';
import { zipfRank } from '../../../shared/variates.ts';
import { emptyCache, invalidated, lookedUp, stored } from '../cache.ts';
import { happens } from './jobs.ts';
import { ownerOf } from '../calling/routing.ts';
import type { Cache, Process } from '../state.ts';
import { pickByWeight } from './weighted.ts';

/** After this many requests for each key that fits, hardly a key is left that was never asked for. */
const REQUESTS_PER_KEY = 10;
const PREFILL_REQUESTS_MAX = 300_000;
const STEPS = 1_000_000;

const drawShare = (self: Process, purpose: string, ago: number): number => self.draw([purpose, ago], STEPS) / STEPS;

export function startCache(self: Process): Cache {
  const { config } = self;
  const { prefill, caches, size, ttl } = config;
  const rate = prefill.reduce((sum, kind) => sum + kind.rate, 0);
  if (rate === 0 || self.monotonic > 0) return emptyCache;
  const needed = prefill
    .filter((kind) => kind.rate > 0 && kind.writes < 1)
    .map((kind) => Math.ceil(REQUESTS_PER_KEY * Math.min(kind.keys, size * caches.length) * (rate / kind.rate)));
  const requests = Math.min(PREFILL_REQUESTS_MAX, Math.max(...needed));
  const running = caches.filter((node) => !config.standby.includes(node));
  const seen = new Set<string>();
  let cache = emptyCache;
  for (let ago = requests; ago > 0; ago--) {
    const point = rate * drawShare(self, 'prefill kind', ago);
    const { prefix, keys, skew, writes } = pickByWeight(prefill, (kind) => kind.rate, point);
    const key = `${prefix}-${zipfRank(keys, skew, (n, below) => self.draw(['prefill', ago, n], below))}`;
    if (ownerOf(key, running, config.hashing) !== self.id) continue;
    // A key's first entry gets a random age, or a long time to live would end for all keys together, after the run.
    const age = seen.has(key) ? 0 : ttl * drawShare(self, 'prefill age', ago);
    seen.add(key);
    const host = { config, monotonic: -Math.ceil(age + (ago * SECOND) / rate) };
    const found = lookedUp(cache, key, host);
    if (happens(self, writes, 'prefill write', ago)) cache = invalidated(cache, key, host);
    else cache = found.isHit ? found.cache : stored(found.cache, key, host);
  }
  return { ...cache, hits: 0, misses: 0 };
}
