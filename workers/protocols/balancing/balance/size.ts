/** Sizes on the wire (bytes). */
import { bodyOf, headOf, lengthOfHead } from './codec.ts';
import type { Message } from './state.ts';

/** The length of its encoding; the body itself is not made for that. */
export function sizeOf(message: Message): number {
  return lengthOfHead(headOf(message)) + bodyOf(message);
}
