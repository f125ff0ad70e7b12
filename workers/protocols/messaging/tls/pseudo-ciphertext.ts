import { hexOf } from '../../../wire/kinds/hex.ts';

/** Returns the next `bytes` bytes, in hexadecimal. */
export type PseudoCiphertext = (bytes: number) => { readonly hex: string };

/**
 * Bytes that look as ciphertext and keys do, and are the same for the same name. Nothing is encrypted: FNV-1a of the
 * name seeds Marsaglia's xorshift.
 */
export function pseudoCiphertextOf(name: string): PseudoCiphertext {
  let state = 0x811c_9dc5;
  for (let at = 0; at < name.length; at++) state = Math.imul(state ^ name.charCodeAt(at), 0x0100_0193);
  state |= 1;
  const next = (): number => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return state >>> 24;
  };
  return (bytes) => ({ hex: hexOf(Uint8Array.from({ length: bytes }, next)) });
}
