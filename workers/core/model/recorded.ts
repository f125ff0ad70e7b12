/**
 * Reads and edits the `recorded` section of a scenario document. For a model that was fitted to real traffic, that
 * section lists the measurements and the unknown limits.
 */
import { isObject, objectIn, textIn, type Json, type JsonObject } from '../util/json.ts';
import { UNLIMITED } from './setting.ts';
import { parseDuration, type Nanoseconds } from './time.ts';

/** The percentiles at which an endpoint's latency `curve` is sampled. */
export const CURVE_PERCENTS = [1, 5, 10, 25, 50, 75, 90, 95, 99, 100];

/** The resource that a limit counts. `requests` applies to a part whose requests hold no thread while they wait. */
export type LimitKind = 'threads' | 'requests' | 'cores' | 'pool' | 'calls' | 'connections' | 'queries' | 'partitions';

/** A limit on a resource of each of a part's instances. `name` is the setting's name for `--set`. */
export type PoolSize = {
  readonly name: string;
  readonly kind: LimitKind;
  /** Null: unlimited. */
  readonly value: number | null;
  /**
   * `inferred` from the recording, `given` (changed or confirmed) by the user, or `unknown` and so unlimited. Only the
   * models of earlier releases have `assumed` numbers.
   */
  readonly origin: 'inferred' | 'given' | 'unknown' | 'assumed';
  /** The peak number in use at once, if the recording shows no limit. */
  readonly atLeast: number | null;
  /** Whether a worker is blocked while it calls other services; null for other limits, and where it makes no calls. */
  readonly isBlocking: boolean | null;
};

/** Reads one of the lists in the scenario document's `recorded` section. */
export function listRecorded(document: JsonObject, key: 'endpoints' | 'workers' | 'unanswered'): readonly JsonObject[] {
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

/**
 * For a model that was fitted to real traffic: the busiest endpoints, each with its measured statistics and those that
 * the model produced when it was fitted.
 */
export function listEndpoints(document: JsonObject = {}) {
  return listRecorded(document, 'endpoints').map(({ name, recorded, simulated, misses }) => ({
    name: textIn(name),
    recorded: readFigures(recorded),
    simulated: readFigures(simulated),
    misses: misses === true,
  }));
}

/**
 * The components that were down or unreachable during the recording: `count` calls went unanswered, out of `of` calls.
 */
export function listUnansweredParts(document: JsonObject) {
  return listRecorded(document, 'unanswered').map(({ name, count, of }) => ({
    name: textIn(name),
    count: Number(count),
    of: Number(of),
  }));
}

/** `PART.pool/CALLEE` names the `pool` beside all calls of a part to one callee. */
export const POOL_FOR = 'pool/';

const namePoolOf = ({ call }: JsonObject): string => POOL_FOR + textIn(call).split('/')[0]!;

/** The pools beside the calls of a part as it is written, each with its setting's name. */
export function listCallPools(written: Json): readonly (readonly [setting: string, size: Json])[] {
  if (!isObject(written)) return Array.isArray(written) ? written.flatMap(listCallPools) : [];
  const inner = Object.keys(written)
    .sort()
    .flatMap((key) => listCallPools(written[key]!));
  return written['call'] && written['pool'] ? [[namePoolOf(written), written['pool']], ...inner] : inner;
}

export function withCallPool(written: JsonObject, setting: string, pool: Json): JsonObject {
  const change = (inner: Json): Json =>
    isObject(inner) ? withCallPool(inner, setting, pool) : Array.isArray(inner) ? inner.map(change) : inner;
  const entries = Object.keys(written)
    .sort()
    .map((key) => [key, change(written[key]!)] as const);
  const changed = { ...written, ...Object.fromEntries(entries) };
  return written['pool'] && namePoolOf(written) === setting ? { ...changed, pool } : changed;
}

/** Splits `COMPONENT.SETTING` at the last dot before any callee, because a component's name may contain dots. */
export function splitSettingName(name: string): readonly [part: string, setting: string] {
  const dot = name.split('/')[0]!.lastIndexOf('.');
  return [name.slice(0, dot), name.slice(dot + 1)];
}

/** The parts that a sentence about a limit names. */
export const nameParts = (name: string) => ({ part: splitSettingName(name)[0], callee: name.split('/')[1] ?? '' });

/**
 * The components at which nearly all recorded requests queued, so that their fitted worker counts and service times are
 * only rough.
 */
export function listOverloadedParts(document: JsonObject): readonly string[] {
  return listRecorded(document, 'workers').flatMap(({ name, overloaded }) =>
    overloaded === true ? splitSettingName(textIn(name))[0] : [],
  );
}

function findLimitKind({ is, blocking }: JsonObject, setting: string): LimitKind {
  if (setting.startsWith(POOL_FOR)) return 'calls';
  if (setting !== 'workers') return setting as LimitKind;
  return is === 'database' ? 'queries' : is === 'cache' || blocking === false ? 'requests' : 'threads';
}

/** The model's limits as they are now. Those of parts that were removed are left out. */
export function listPoolSizes(document: JsonObject): readonly PoolSize[] {
  return listRecorded(document, 'workers').flatMap(({ name, value: fitted, atLeast, given }): PoolSize | [] => {
    const [partName, setting] = splitSettingName(textIn(name));
    const part = objectIn(document['parts'])[partName];
    if (!isObject(part)) return [];
    const written = setting.startsWith(POOL_FOR) ? new Map(listCallPools(part)).get(setting) : part[setting];
    const value = typeof written === 'number' && written > 0 && written < UNLIMITED ? written : null;
    const least = typeof atLeast === 'number' ? atLeast : null;
    const known = given === true || value !== fitted ? 'given' : least === null ? 'inferred' : 'assumed';
    const isBlocking = setting === 'workers' && typeof part['blocking'] === 'boolean' ? part['blocking'] : null;
    const kind = findLimitKind(part, setting);
    return { name: textIn(name), kind, value, origin: value === null ? 'unknown' : known, atLeast: least, isBlocking };
  });
}

export function withPartSettings(document: JsonObject, partName: string, settings: JsonObject): JsonObject {
  const parts = objectIn(document['parts']);
  return { ...document, parts: { ...parts, [partName]: { ...objectIn(parts[partName]), ...settings } } };
}

/**
 * Sets a pool in the scenario document to the real size that the user has given. If that many blocking workers could
 * not have served the recorded requests, the workers are made non-blocking.
 */
export function withPoolSize(document: JsonObject, name: string, value: number): JsonObject {
  const [partName, setting] = splitSettingName(name);
  const { atLeast = null, isBlocking } = listPoolSizes(document).find((size) => size.name === name) ?? {};
  const isFree = isBlocking === true && atLeast !== null && value < atLeast;
  const workers = listRecorded(document, 'workers').map((size) =>
    size['name'] === name ? { ...size, given: true } : size,
  );
  const part = objectIn(objectIn(document['parts'])[partName]);
  const sized = setting.startsWith(POOL_FOR) ? withCallPool(part, setting, value) : { [setting]: value };
  return {
    ...withPartSettings(document, partName, { ...sized, ...(isFree && { blocking: false }) }),
    recorded: { ...objectIn(document['recorded']), workers },
  };
}
