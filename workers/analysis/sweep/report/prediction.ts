/** What a search for a limit sets besides, in a model that was fitted to a recording. */
import { listEndpoints, listPoolSizes, objectIn } from '../../../core/model/recorded.ts';
import { parseDuration, SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';

/** A run has so many requests, and lasts at least so long: a short one absorbs an overload in its queues. */
const REQUESTS = 4000;
const LENGTH_MIN = 20 * SECOND;
const LENGTH_MIN_IN_P99S = 20;
const LENGTH_MAX = 3600 * SECOND;

export const BAND_CURVES = ['assumed', 'fewest', 'twice'] as const;
export type BandCurve = (typeof BAND_CURVES)[number];

/** The numbers of workers of each curve; null where none is assumed. @param fixed the settings that the user has given */
export function listBandSettings(document: JsonObject, fixed: readonly string[]): Record<BandCurve, JsonObject> | null {
  const assumed = listPoolSizes(document).filter(({ name, origin }) => origin === 'assumed' && !fixed.includes(name));
  if (assumed.length === 0) return null;
  return {
    assumed: {},
    fewest: Object.fromEntries(assumed.map(({ name, atLeast }) => [name, atLeast])),
    twice: Object.fromEntries(assumed.map(({ name, value }) => [name, Math.min(100_000, 2 * value)])),
  };
}

export function findSlowestP99(document: JsonObject): number {
  return Math.max(0, ...listEndpoints(document).map(({ recorded }) => recorded.p99));
}

/** Requests a second, of clients with a steady rate or a short list of requests; otherwise NaN. */
function readRate({ rate, trace }: JsonObject): number {
  if (typeof trace !== 'string') return typeof rate === 'string' && rate.endsWith('/s') ? Number.parseFloat(rate) : NaN;
  const requests = trace.split(';');
  const length = parseDuration(requests.at(-1)!.trim().split(' ')[0]!);
  return length ? Number((((requests.length - 1) * SECOND) / length).toPrecision(3)) : 1;
}

/**
 * A steady load in the place of a short recording that is played again, and a run as long as that load needs. A curve
 * of the load, and a model with events, keep their own time.
 * @param varied the setting that is searched, with its value
 */
export function findSteadyLoad(document: JsonObject, varied: { readonly [name: string]: number }): JsonObject {
  const clients = Object.entries(objectIn(document['parts'])).flatMap(([name, written]) => {
    const part = objectIn(written);
    const rate = varied[`${name}.rate`] ?? readRate(part);
    const scale = varied['scale'] ?? varied[`${name}.scale`] ?? Number(part['scale'] ?? 1);
    return part['is'] === 'clients' ? { name, rate, scale } : [];
  });
  const total = clients.reduce((sum, { rate, scale }) => sum + rate * scale, 0);
  if (listEndpoints(document).length === 0 || 'events' in document || !(total > 0)) return {};
  const length = Math.max((REQUESTS * SECOND) / total, LENGTH_MIN, LENGTH_MIN_IN_P99S * findSlowestP99(document));
  return {
    ...Object.fromEntries(clients.map(({ name, rate }) => [`${name}.rate`, rate])),
    until: SECOND * Math.ceil(Math.min(LENGTH_MAX, length) / SECOND),
  };
}
