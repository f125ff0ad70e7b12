/** More or fewer instances of a system's parts. */
import { isObject, type JsonObject } from '../util/json.ts';
import type { ShortForm } from './short.ts';

/** The document with one instance more or fewer. An autoscaler's limits move instead. Null if the part cannot have that many. */
export function withInstance({ document, kinds }: ShortForm, name: string, change: 1 | -1): JsonObject | null {
  const parts = document['parts'] as JsonObject;
  const written = parts[name] ?? null;
  const part: JsonObject = isObject(written) ? written : { is: written };
  const { settings = {}, autoscaling, countedBy: key = 'count' } = kinds.find((kind) => kind.name === part['is']) ?? {};
  const [setting, given] = [settings[key], part[key]];
  if (setting?.type !== 'integer') return null;
  const limits = isObject(given)
    ? ['min', 'max', ...(given['initial'] ? ['initial'] : [])].map(
        (limit) => [limit, given[limit] ?? autoscaling?.[limit]?.default] as const,
      )
    : [[key, given ?? setting.default] as const];
  const counts = limits.map(([limit, count]) => [limit, Number(count) + change] as const);
  if (!counts.every(([, count]) => count >= 1 && count <= setting.maximum!)) return null;
  const changedCounts = Object.fromEntries(counts);
  const set = isObject(given) ? { [key]: { ...given, ...changedCounts } } : changedCounts;
  return { ...document, parts: { ...parts, [name]: { ...part, ...set } } };
}
