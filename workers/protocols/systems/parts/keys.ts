/** A request has one key, which caches, shards, balancers and Kafka all use. */
import { brokerOf } from './brokers.ts';
import { numberOf, type Part } from './part.ts';

type Keys = { readonly keys: number; readonly skew: number };

const keysOf = (part: Part): Keys => ({ keys: numberOf(part, 'keys'), skew: numberOf(part, 'skew') });

export const statesKeys = ({ settings }: Part): boolean => 'keys' in settings || 'skew' in settings;

const statesRequestKeys = (part: Part): boolean =>
  part.is === 'clients' && (statesKeys(part) || 'trace' in part.settings);

/** The part that defines the requests' keys: clients that set them, or else a cache. None for a lone cache. */
function findSourceOfKeys(parts: readonly Part[]): Part | undefined {
  const caches = parts.filter(({ is }) => is === 'cache');
  const isShared = caches.length > 1 || parts.some((part) => numberOf(part, 'shards') > 1);
  return parts.find(statesRequestKeys) ?? (isShared ? (caches.find(statesKeys) ?? caches[0]) : undefined);
}

/** The keys that these clients draw from. */
export function requestKeys(parts: readonly Part[], clients: Part): Keys {
  return keysOf(statesKeys(clients) ? clients : (findSourceOfKeys(parts) ?? clients));
}

/** The key distribution of a cache whose keys differ from those of the requests; otherwise null. */
export function ownKeys(parts: readonly Part[], cache: Part): Keys | null {
  const source = findSourceOfKeys(parts);
  if (!source) return keysOf(cache);
  const [own, common] = [keysOf(cache), keysOf(source)];
  return statesKeys(cache) && (own.keys !== common.keys || own.skew !== common.skew) ? own : null;
}

/** Only Kafka's messages carry a key. If keys are used, a consumer of another broker draws one as the clients do. */
export function consumerKeys(parts: readonly Part[], part: Part): Keys | null {
  const [broker, clients] = [brokerOf(parts, part), parts.find(({ is }) => is === 'clients')];
  const matters =
    findSourceOfKeys(parts) ?? parts.find((other) => other.is === 'kafka' || numberOf(other, 'shards') > 1);
  return broker && broker.is !== 'kafka' && clients && matters ? requestKeys(parts, clients) : null;
}
