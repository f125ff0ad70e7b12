/** The settings that a part with steps has in each step. Set for the part, they change all its steps. */
import { POOL_FOR, withCallPool } from '../../../core/model/recorded.ts';
import { writeDuration } from '../../../core/model/time.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { endOf } from '../../../protocols/systems/parts/part.ts';
import { InputError } from '../../text/input-error.ts';
import { readWork, workRange } from './part-values.ts';
import { itemsOf, omitted, Reader, mapValues } from './reader.ts';
import { readNumber } from './values.ts';

type WrittenSteps = readonly JsonObject[];

export const STEP_SETTINGS = ['work', 'distribution', 'parallel', 'callShares'];

export const hasSteps = (part: JsonObject): boolean => 'endpoints' in part || 'steps' in part;

const listSteps = (written: Json | undefined): WrittenSteps =>
  itemsOf(written, []).map(([step]) => (isObject(step) ? step : { call: step }));

function listEndpoints({ endpoints, steps }: JsonObject): readonly WrittenSteps[] {
  return (isObject(endpoints) ? Object.values(endpoints) : [steps]).map(listSteps);
}

function mapEndpoints(part: JsonObject, change: (steps: WrittenSteps) => WrittenSteps): JsonObject {
  const { endpoints, steps } = part;
  if (!isObject(endpoints)) return { ...part, steps: change(listSteps(steps)) };
  return { ...part, endpoints: mapValues(endpoints, (own) => change(listSteps(own))) };
}

const meanOf = (work: Json = 0): number => Number(readWork(new Reader(), work, [])['work'] ?? 0);

const sumWork = (steps: WrittenSteps): number => steps.reduce((sum, step) => sum + meanOf(step['work']), 0);

/** The time for which an endpoint works, on average over the part's endpoints. */
export function meanWorkOfSteps(part: JsonObject): number {
  const endpoints = listEndpoints(part);
  return Math.round(sumWork(endpoints.flat()) / endpoints.length);
}

/** A mean, percentiles or a histogram, with each time multiplied. */
function scaledWork(work: Json, factor: number): Json {
  const scaled = (time: Json): string => {
    // Only the last bound of a histogram is not a time.
    const read = readNumber(new Reader(), workRange, time, []);
    return read === undefined ? '+Inf' : writeDuration(Math.round(factor * read));
  };
  const scaledBounds = (buckets: JsonObject) =>
    Object.fromEntries(Object.entries(buckets).map(([bound, count]) => [scaled(bound), count]));
  if (!isObject(work)) return scaled(work);
  return mapValues(work, (inner) => (isObject(inner) ? scaledBounds(inner) : scaled(inner)));
}

/** Sets the steps' total work time. A mean keeps their proportions and the shape of measured times. */
function withWork(steps: WrittenSteps, work: Json): WrittenSteps {
  const before = sumWork(steps);
  const factor = isObject(work) || before === 0 ? 0 : meanOf(work) / before;
  const first = steps.findIndex((step) => 'work' in step);
  if (first < 0) return [{ work }, ...steps];
  return steps.map((step, at) => {
    if (!('work' in step)) return step;
    return { ...step, work: factor > 0 ? scaledWork(step['work'], factor) : at === first ? work : 0 };
  });
}

/** Measured times become their means, around which the part's `distribution` draws. */
const withMeans = (steps: WrittenSteps): WrittenSteps =>
  steps.map((step) => (isObject(step['work']) ? { ...step, work: writeDuration(meanOf(step['work'])) } : step));

const callsIn = (step: JsonObject): WrittenSteps => ('call' in step ? [step] : listSteps(step['parallel']));

function withParallel(steps: WrittenSteps, isParallel: Json): WrittenSteps {
  if (isParallel !== true) return steps.flatMap((step) => ('parallel' in step ? callsIn(step) : [step]));
  const first = steps.findIndex((step) => callsIn(step).length > 0);
  const others = steps.filter((step) => callsIn(step).length === 0);
  return first < 0 ? steps : others.toSpliced(first, 0, { parallel: steps.flatMap(callsIn) });
}

/** `db 2` for an endpoint's second call to `db`. */
function nameCalls(steps: WrittenSteps): readonly string[] {
  const callees = steps.flatMap(callsIn).map(({ call }) => endOf(new Reader().name(call, []) ?? '').part);
  return callees.map(
    (callee, at) => `${callee} ${callees.slice(0, at + 1).filter((other) => other === callee).length}`,
  );
}

/** One share for each call, in the order in which the endpoints first make them. A call without one is always made. */
function withShares(part: JsonObject, written: Json): JsonObject {
  const shares = [written].flat();
  const calls = [...new Set(listEndpoints(part).flatMap(nameCalls))];
  if (shares.length > calls.length) {
    throw new InputError('value.too-many', { path: 'callShares', count: shares.length, maximum: calls.length });
  }
  return mapEndpoints(part, (steps) => {
    const names = [...nameCalls(steps)];
    const shared = (call: JsonObject): JsonObject => ({ ...call, share: shares[calls.indexOf(names.shift()!)] ?? 1 });
    return steps.map((step) => {
      if ('parallel' in step) return { parallel: callsIn(step).map(shared) };
      return 'call' in step ? shared(step) : step;
    });
  });
}

/** A part as it is written, with one of its settings changed. */
export function withPartSetting(part: JsonObject, key: string, value: Json): JsonObject {
  // A rate replaces a request log.
  if (key === 'rate') return { ...omitted(part, ['trace']), rate: value };
  if (!hasSteps(part)) return { ...part, [key]: value };
  if (key.startsWith(POOL_FOR)) return withCallPool(part, key, value);
  switch (key) {
    case 'work':
      return mapEndpoints(part, (steps) => withWork(steps, value));
    case 'distribution':
      return { ...mapEndpoints(part, withMeans), distribution: value };
    case 'parallel':
      return mapEndpoints(part, (steps) => withParallel(steps, value));
    case 'callShares':
      return withShares(part, value);
    default:
      return { ...part, [key]: value };
  }
}
