/** Predicts which limit of a fitted model saturates first, by Little's law: in use = requests a second × time held. */
import { objectIn, type JsonObject } from '../util/json.ts';
import { listPoolSizes, listRecorded, splitSettingName, type PoolSize } from './recorded.ts';
import { parseDuration, SECOND } from './time.ts';

export type Prediction = {
  /**
   * The known limit that is reached first, and the load that saturates it; null if none is known. `error`: the fraction
   * by which that load might differ for another recording of the same length.
   */
  readonly limit: (PoolSize & { readonly requestsPerS: number; readonly error: number }) | null;
  /** The load for which `unknown` is computed. */
  readonly requestsPerS: number;
  /** The unknown limits, each with the minimum size that an instance needs at that load. */
  readonly unknown: readonly (PoolSize & { readonly needed: number })[];
};

/** `inUse`: how much of the limit one instance uses for each request a second to the system. */
function findDemand(document: JsonObject, { name, kind, value }: PoolSize) {
  const [part] = splitSettingName(name);
  const { count = 1, is } = objectIn(objectIn(document['parts'])[part]);
  // Workers that do not block are busy only during the part's own work, like its cores.
  const measured = kind === 'requests' && is === 'service' && value !== null ? `${part}.cores` : name;
  const { held, error = 0 } = listRecorded(document, 'workers').find((entry) => entry['name'] === measured) ?? {};
  const instances = is === 'service' ? Number(objectIn(count)['max'] ?? count) : 1;
  const time = typeof held === 'string' ? (parseDuration(held) ?? 0) : 0;
  return { inUse: time / SECOND / instances, error: Number(error) };
}

/**
 * @param load in requests a second. Default: that of the limit, or without one the recorded load
 * @returns null unless the scenario is a fitted model, and for the models of earlier releases
 */
export function predict(document: JsonObject = {}, load?: number): Prediction | null {
  const { requestsPerS: recorded } = objectIn(document['recorded']);
  if (typeof recorded !== 'number') return null;
  const sizes = listPoolSizes(document);
  const [limit = null] = sizes
    .flatMap((size) => {
      const { inUse, error } = findDemand(document, size);
      return size.value && inUse ? { ...size, requestsPerS: Number((size.value / inUse).toPrecision(3)), error } : [];
    })
    .sort((a, b) => a.requestsPerS - b.requestsPerS);
  const requestsPerS = load ?? limit?.requestsPerS ?? recorded;
  const unknown = sizes
    .filter(({ origin }) => origin === 'unknown')
    .map((size) => ({ ...size, needed: Math.max(1, Math.ceil(requestsPerS * findDemand(document, size).inUse)) }));
  return { limit, requestsPerS, unknown };
}
