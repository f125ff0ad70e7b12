/** Whether a message that somebody changed has the form of the one that a protocol sent. */
import { isObject, type Json, type JsonObject } from '../util/json.ts';
import { shown } from '../util/shown.ts';

/** Where it has not (`entries[0].term`), what stands there, and what would fit. */
export type Misfit = { readonly path: string; readonly found: string; readonly expected: string };

const isList = (value: Json): value is readonly Json[] => Array.isArray(value);

/**
 * Values are of the same kind, and the same fields are there; a list may lose elements, and each of them has the form
 * of one that was in it. Numbers stay whole where they were, and nowhere fall below 0 that did not stand there; what
 * named a node names one.
 */
export function misfitOf(changed: Json, original: Json, isNode: (name: string) => boolean, path = ''): Misfit | null {
  const unlike = (expected: string): Misfit => ({ path: path || 'message', found: shown(changed), expected });
  if (isObject(original)) return isObject(changed) ? misfitIn(changed, original, isNode, path) : unlike('{…}');
  if (isList(original)) {
    if (!isList(changed)) return unlike('[…]');
    if (original.length === 0 && changed.length > 0) return unlike('[]');
    return first(changed.map((one, at) => nearestMisfit(one, original, isNode, `${path}[${at}]`)));
  }
  const expected = expectedFor(changed, original, isNode);
  return expected === null ? null : unlike(expected);
}

/** What would fit in the place of a single value; null where it fits. */
function expectedFor(changed: Json, original: Json, isNode: (name: string) => boolean): string | null {
  if (typeof original === 'number') {
    return typeof changed === 'number' && isLike(changed, original)
      ? null
      : Number.isInteger(original)
        ? original < 0
          ? '-1, 0, 1, …'
          : '0, 1, 2, …'
        : '0.5';
  }
  if (typeof original === 'string') {
    return typeof changed !== 'string' ? '"…"' : isNode(original) && !isNode(changed) ? shown(original) : null;
  }
  if (typeof original === 'boolean') return typeof changed === 'boolean' ? null : 'true, false';
  return changed === null ? null : 'null';
}

function isLike(changed: number, original: number): boolean {
  return (
    (Number.isInteger(original) ? Number.isSafeInteger(changed) : Number.isFinite(changed)) &&
    (changed >= 0 || original < 0)
  );
}

function misfitIn(
  changed: JsonObject,
  original: JsonObject,
  isNode: (name: string) => boolean,
  path: string,
): Misfit | null {
  const within = (name: string): string => (path === '' ? name : `${path}.${name}`);
  const names = Object.keys(original).toSorted();
  const foreign = Object.keys(changed)
    .toSorted()
    .find((name) => !Object.hasOwn(original, name));
  if (foreign !== undefined) {
    return { path: within(foreign), found: shown(changed[foreign]), expected: names.join(', ') };
  }
  return first(
    names.map((name) => {
      const value = changed[name];
      if (value === undefined) return { path: within(name), found: '', expected: shown(original[name]) };
      // Another kind of message would have other fields.
      if (name === 'kind' && value !== original[name]) {
        return { path: within(name), found: shown(value), expected: shown(original[name]) };
      }
      return misfitOf(value, original[name]!, isNode, within(name));
    }),
  );
}

/** Null where it has the form of any of them; otherwise what is wrong beside the one at its place. */
function nearestMisfit(
  one: Json,
  originals: readonly Json[],
  isNode: (name: string) => boolean,
  path: string,
): Misfit | null {
  const misfits = originals.map((original) => misfitOf(one, original, isNode, path));
  return misfits.includes(null) ? null : first(misfits);
}

const first = (misfits: readonly (Misfit | null)[]): Misfit | null => misfits.find((misfit) => misfit !== null) ?? null;
