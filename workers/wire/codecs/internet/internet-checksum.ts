/** The checksum of IP and of the protocols above it (RFC 1071). */

/** The sum of all pairs of bytes, which other sums can be added to. */
export function pairsOf(bytes: Uint8Array): number {
  let sum = 0;
  for (let at = 0; at < bytes.length; at++) sum += at % 2 === 0 ? bytes[at]! * 256 : bytes[at]!;
  return sum;
}

/** The complement of a sum of pairs, as `0x…`. */
export function internetChecksum(sum: number): string {
  let folded = sum;
  while (folded > 0xffff) folded = (folded % 0x10000) + Math.floor(folded / 0x10000);
  return `0x${(~folded & 0xffff).toString(16).padStart(4, '0')}`;
}
