/** A call with settings of its own, or with a fallback, is a step. */
import { isObject, objectIn, type JsonObject } from '../../../../core/util/json.ts';
import { callOptions } from '../../../../protocols/systems/parts/kinds.ts';
import { itemsOf, omitted, picked } from '../reader.ts';
import { entriesOf, type Entry } from './hints.ts';
import { correctSetting, textOf } from './settings.ts';
import { namesIn, partNamed, type Edge, type TypedPart } from './typed-parts.ts';
import { arrowWords, isWordFor, meanings } from './words.ts';

/** Steps have no work unless they say so. */
const DEFAULT_WORK = '10ms';

const canGetSteps = (part?: TypedPart): boolean =>
  part?.is === 'service' && !part.entries.some(({ key }) => key === 'steps' || key === 'endpoints');

const fallbackIn = (entries: readonly Entry[]): string =>
  textOf(entries.find(({ key }) => isWordFor('fallback', key))?.value);

/** The settings that an entry gives to the call of `to`, in `{ service: db, timeout: 1s }` or `db: { timeout: 1s }`. */
export function optionsIn(part: TypedPart, { key, value }: Entry, to: string): JsonObject {
  if (!canGetSteps(part) || meanings(key, arrowWords)[0] !== 'calls') return {};
  const call = objectIn(itemsOf(value, []).find(([item]) => namesIn(item).includes(to))?.[0]);
  const typed = isObject(call[to]) ? call[to] : call;
  const entries = entriesOf(typed, []);
  const settings = Object.assign({}, typed, ...entries.map((each) => correctSetting(part.is, each.key, each.value)));
  const otherwise = fallbackIn(entries);
  return { ...picked(settings, Object.keys(callOptions)), ...(otherwise !== '' && { otherwise }) };
}

/** A dead cache cannot call its fallback, so its callers do. */
function fallbackOfCache(name: string, parts: readonly TypedPart[], edges: readonly Edge[]): string {
  const cache = partNamed(name, parts);
  if (cache?.is !== 'cache') return '';
  const callers = edges.filter(({ to }) => to === name).map(({ from }) => partNamed(from, parts));
  return callers.length > 0 && callers.every(canGetSteps) ? fallbackIn(cache.entries) : '';
}

/** @returns `plain` itself if `calls` says all that was typed */
export function withSteps(
  part: TypedPart,
  plain: JsonObject,
  parts: readonly TypedPart[],
  edges: readonly Edge[],
): JsonObject {
  if (fallbackOfCache(part.name, parts, edges) === plain['calls']) return omitted(plain, ['calls']);
  if (!canGetSteps(part)) return plain;
  const { work = DEFAULT_WORK, calls = [], publishes = [], ...others } = plain;
  const own = fallbackIn(part.entries);
  const steps = namesIn(calls)
    .filter((call) => call !== own)
    .map((call): JsonObject => {
      const otherwise = fallbackOfCache(call, parts, edges) || own;
      const options = part.entries.map((entry) => optionsIn(part, entry, call));
      return Object.assign({ call }, partNamed(otherwise, parts) && { otherwise }, ...options);
    });
  if (steps.every((step) => Object.keys(step).length === 1)) return plain;
  return { ...others, steps: [{ work }, ...steps, ...namesIn(publishes).map((publish) => ({ publish }))] };
}
