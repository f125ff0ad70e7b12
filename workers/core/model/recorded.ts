/** What a model that was fitted to a recording says of itself, under the key `recorded` of its short form. */
import { isObject, type Json, type JsonObject } from '../util/json.ts';
import { parseDuration, type Nanoseconds } from './time.ts';

/** The shares of the requests, in percent, whose delays an endpoint's `curve` lists. */
export const CURVE_PERCENTS = [1, 5, 10, 25, 50, 75, 90, 95, 99, 100];

/** A number of workers or connections, by the name that `--set` takes. */
export type PoolSize = {
  readonly name: string;
  readonly value: number;
  /** `given`: somebody has changed or confirmed it since. */
  readonly origin: 'inferred' | 'assumed' | 'given';
  /** The fewest that the recording allows, if a worker is held during its calls. */
  readonly atLeast: number | null;
  /** Null for a pool of connections, and for the workers of a part that does not say. */
  readonly isBlocking: boolean | null;
};

export const objectIn = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});

/** A list under `recorded`. */
function listRecorded(document: JsonObject, key: 'endpoints' | 'workers' | 'unanswered'): readonly JsonObject[] {
  const list = objectIn(document['recorded'])[key];
  return Array.isArray(list) ? list.filter(isObject) : [];
}

export type EndpointFigures = {
  readonly count: number;
  readonly failed: number;
  readonly p50: Nanoseconds;
  readonly p99: Nanoseconds;
  readonly curve: readonly Nanoseconds[];
};

const textIn = (value: Json | undefined): string => (typeof value === 'string' ? value : '');

function readFigures(written: Json | undefined): EndpointFigures {
  const { count, failed, p50, p99, curve } = objectIn(written);
  const readDelays = (delays: Json | undefined) =>
    textIn(delays)
      .split(' ')
      .flatMap((delay) => parseDuration(delay) ?? []);
  return {
    count: Number(count),
    failed: Number(failed),
    p50: readDelays(p50)[0] ?? 0,
    p99: readDelays(p99)[0] ?? 0,
    curve: readDelays(curve),
  };
}

/** The busiest endpoints, as they were recorded and as the model had them when it was fitted. */
export function listEndpoints(document: JsonObject = {}) {
  return listRecorded(document, 'endpoints').map(({ name, recorded, simulated, misses }) => ({
    name: textIn(name),
    recorded: readFigures(recorded),
    simulated: readFigures(simulated),
    misses: misses === true,
  }));
}

/** The parts that were down or out of reach for `count` `of` their recorded calls. */
export function listUnansweredParts(document: JsonObject) {
  return listRecorded(document, 'unanswered').map(({ name, count, of }) => ({
    name: textIn(name),
    count: Number(count),
    of: Number(of),
  }));
}

/** A part's name may hold dots. */
export function splitSettingName(name: string): readonly [part: string, setting: string] {
  const dot = name.lastIndexOf('.');
  return [name.slice(0, dot), name.slice(dot + 1)];
}

/** As they stand in the document now. Those of parts that were removed are left out. */
export function listPoolSizes(document: JsonObject): readonly PoolSize[] {
  return listRecorded(document, 'workers').flatMap(({ name, value: fitted, atLeast, given }): PoolSize | [] => {
    if (typeof name !== 'string') return [];
    const [partName, setting] = splitSettingName(name);
    const part = objectIn(objectIn(document['parts'])[partName]);
    const value = part[setting];
    if (typeof value !== 'number') return [];
    const least = typeof atLeast === 'number' ? atLeast : null;
    const origin = given === true || value !== fitted ? 'given' : least === null ? 'inferred' : 'assumed';
    const isBlocking = setting === 'workers' && typeof part['blocking'] === 'boolean' ? part['blocking'] : null;
    return { name, value, origin, atLeast: least, isBlocking };
  });
}

export function withPartSettings(document: JsonObject, partName: string, settings: JsonObject): JsonObject {
  const parts = objectIn(document['parts']);
  return { ...document, parts: { ...parts, [partName]: { ...objectIn(parts[partName]), ...settings } } };
}

/** The document with the real size of a pool. Workers too few to hold the recorded requests are free during calls. */
export function withPoolSize(document: JsonObject, name: string, value: number): JsonObject {
  const [partName, setting] = splitSettingName(name);
  const { atLeast = null, isBlocking } = listPoolSizes(document).find((size) => size.name === name) ?? {};
  const isFree = isBlocking === true && atLeast !== null && value < atLeast;
  const workers = listRecorded(document, 'workers').map((size) =>
    size['name'] === name ? { ...size, given: true } : size,
  );
  return {
    ...withPartSettings(document, partName, { [setting]: value, ...(isFree && { blocking: false }) }),
    recorded: { ...objectIn(document['recorded']), workers },
  };
}
