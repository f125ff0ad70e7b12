/** Sizes on the wire (bytes). */
import { bodyOf, headLength } from './codec.ts';
import type { Message } from './state.ts';

/** The length of its encoding; the body itself is not made for that. */
export function sizeOf(message: Message): number {
  return headLength(message) + bodyOf(message);
}
