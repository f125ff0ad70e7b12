import type { Json } from '../core/util/json.ts';
import { hexOf } from './kinds/hex.ts';

/**
 * Records a non-default encoding of a value, so that re-encoding reproduces the bytes. For a list it is a parallel
 * list, since the elements have no room for it.
 */
export type Unusual = null | string | readonly Unusual[];

/** Visits a list's elements, each with its recorded encoding. @returns null if all have the default encoding */
export function unusualOf(
  said: Json | undefined,
  element: (said: Json | undefined) => Unusual,
  each: (body: () => void) => void,
): Unusual {
  const found: Unusual[] = [];
  each(() => void found.push(element(Array.isArray(said) ? (said as readonly Json[])[found.length] : undefined)));
  return found.every((one) => one === null) ? null : found;
}

/** The bytes as digits where they are not the usual ones; otherwise null. */
export function unusualBytes(found: Uint8Array, usual: ArrayLike<number>): string | null {
  return found.length === usual.length && found.every((byte, at) => byte === usual[at]) ? null : hexOf(found);
}
