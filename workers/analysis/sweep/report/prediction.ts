/** Extra settings of a limit search: a steady load, and the workers of a model that was fitted to a recording. */
import { predict } from '../../../core/model/prediction.ts';
import { listEndpoints, listPoolSizes, splitSettingName } from '../../../core/model/recorded.ts';
import { parseDuration, SECOND } from '../../../core/model/time.ts';
import { objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { readQuantity } from '../../../core/model/quantity.ts';

/** Replaces the recording's length, and gives caches and brokers time to settle. */
const LENGTH = 20 * SECOND;

export const BAND_CURVES = ['assumed', 'fewest', 'twice'] as const;
export type BandCurve = (typeof BAND_CURVES)[number];

/**
 * The numbers of workers of each curve, for the model of an earlier release; null where none is assumed.
 * @param fixed the settings that the user has given
 */
export function listBandSettings(document: JsonObject, fixed: readonly string[]): Record<BandCurve, JsonObject> | null {
  const assumed = listPoolSizes(document).filter(({ name, origin }) => origin === 'assumed' && !fixed.includes(name));
  if (assumed.length === 0) return null;
  return {
    assumed: {},
    fewest: Object.fromEntries(assumed.map(({ name, atLeast }) => [name, atLeast])),
    twice: Object.fromEntries(assumed.map(({ name, value }) => [name, Math.min(100_000, 2 * value!)])),
  };
}

/** Whether no load is too much for a fitted model: it has no known limit, and nothing was added that could be one. */
export function isUnlimited(document: JsonObject): boolean {
  const fitted = listPoolSizes(document).map(({ name }) => splitSettingName(name)[0]);
  const isFitted = ([name, part]: [string, Json]): boolean =>
    fitted.includes(name) || ['clients', 'balancer', 'rabbitmq'].some((is) => is === objectIn(part)['is']);
  const { parts, links } = document;
  const hasOtherLimit = /"(pool|rateLimit|prefetch|bandwidth|serverLimits|\w+Max)":(?!0[,}]|"unlimited")/;
  return (
    predict(document)?.limit === null &&
    Object.entries(objectIn(parts)).every(isFitted) &&
    !hasOtherLimit.test(JSON.stringify([parts, links]))
  );
}

export function findSlowestP99(document: JsonObject): number {
  return Math.max(0, ...listEndpoints(document).map(({ recorded }) => recorded.p99));
}

/** Requests a second, of clients with a steady rate or a short list of requests; otherwise NaN. */
function readRate({ rate, trace }: JsonObject): number {
  if (typeof trace !== 'string') return typeof rate === 'string' ? (readQuantity(rate, 'rate') ?? NaN) : NaN;
  const requests = trace.split(';');
  const length = parseDuration(requests.at(-1)!.trim().split(' ')[0]!);
  return length ? Number((((requests.length - 1) * SECOND) / length).toPrecision(3)) : 1;
}

/** An endless load that replaces a fixed number of requests or a short recording. A load curve and events are kept. */
export function findSteadyLoad(document: JsonObject): JsonObject {
  const clients = Object.entries(objectIn(document['parts'])).flatMap(([name, written]) => {
    const part = objectIn(written);
    return part['is'] === 'clients' ? { name, rate: readRate(part), isCounted: 'requests' in part } : [];
  });
  if ('events' in document) return {};
  const endless = clients.filter(({ isCounted }) => isCounted).map(({ name }) => [`${name}.requests`, 0] as const);
  const isRecorded = listEndpoints(document).length > 0 && clients.every(({ rate }) => rate > 0);
  const steady = [...clients.map(({ name, rate }) => [`${name}.rate`, rate] as const), ['until', LENGTH] as const];
  return Object.fromEntries([...endless, ...(isRecorded ? steady : [])]);
}
