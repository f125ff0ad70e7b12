/** Sizes on the wire (bytes). */
import type { Segment } from './state.ts';

/**
 * A 20-byte header plus options: timestamps 12, SACK 4 plus 8 per range; a SYN's options take 20 (RFC 9293, 3.1; RFC
 * 7323; RFC 2018).
 */
export function sizeOf({ length, options, sack, flags }: Segment): number {
  if (flags.includes('RST')) return 20;
  return 20 + (options ? 20 : 12) + (sack ? 4 + 8 * sack.length : 0) + length;
}
