/** Checks that a message which a user has edited has the same fields and types as the original message. */
import { isObject, type Json, type JsonObject } from '../util/json.ts';
import { shown } from '../util/shown.ts';

/** A mismatch in an edited message: the path (`entries[0].term`), the value found, and an example of a valid value. */
export type Misfit = { readonly path: string; readonly found: string; readonly expected: string };

const isList = (value: Json): value is readonly Json[] => Array.isArray(value);

/**
 * Fills in the fields that an edited message lacks from the original, so that a saved edit still applies after the
 * protocol's messages have gained a field.
 */
export function withOriginalFields(changed: Json, original: Json): Json {
  if (!isObject(changed) || !isObject(original) || changed['kind'] !== original['kind']) return changed;
  return { ...original, ...changed };
}

/**
 * The first mismatch between an edited message and the original; null if there is none.
 *
 * Values keep their types, and objects their fields. A list may lose elements, and each element must match one of the
 * original's. Integers stay integers, non-negative numbers stay non-negative, and a node id stays a node id.
 */
export function findMessageMismatch(
  changed: Json,
  original: Json,
  isNode: (name: string) => boolean,
  path = '',
): Misfit | null {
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

/**
 * Checks an edited primitive value against the original: null if it is acceptable, otherwise an example of what would
 * be.
 */
function expectedFor(changed: Json, original: Json, isNode: (name: string) => boolean): string | null {
  if (typeof original === 'number') {
    if (typeof changed === 'number' && isLike(changed, original)) return null;
    if (!Number.isInteger(original)) return '0.5';
    return original < 0 ? '-1, 0, 1, …' : '0, 1, 2, …';
  }
  if (typeof original === 'string') {
    if (typeof changed !== 'string') return '"…"';
    return isNode(original) && !isNode(changed) ? shown(original) : null;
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
      if (value === undefined) return { path: within(name), found: '–', expected: shown(original[name]) };
      // The edit must not change `kind`, because another kind of message would have other fields.
      if (name === 'kind' && value !== original[name]) {
        return { path: within(name), found: shown(value), expected: shown(original[name]) };
      }
      return findMessageMismatch(value, original[name]!, isNode, within(name));
    }),
  );
}

/**
 * Validates an element of an edited list: null if it has the shape of any element of the original list; otherwise its
 * mismatch with the first of those.
 */
function nearestMisfit(
  one: Json,
  originals: readonly Json[],
  isNode: (name: string) => boolean,
  path: string,
): Misfit | null {
  const misfits = originals.map((original) => findMessageMismatch(one, original, isNode, path));
  return misfits.includes(null) ? null : first(misfits);
}

const first = (misfits: readonly (Misfit | null)[]): Misfit | null => misfits.find((misfit) => misfit !== null) ?? null;
