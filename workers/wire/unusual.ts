import type { Json } from '../core/util/json.ts';
import { hexOf } from './kinds/hex.ts';

/**
 * How a value was written, where others would write it in another way: then its fields must say so, or other bytes
 * would come out. Of a list it is a list, because there is no room beside its elements.
 */
export type Unusual = null | string | readonly Unusual[];

/** Goes through the elements of a list, with what was said of each. @returns null where all are written as usual */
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
