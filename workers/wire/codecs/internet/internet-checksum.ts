/** The checksum of IP and of the protocols above it (RFC 1071). */

/** The sum of all 16-bit words, which can be added to other partial sums. */
export function sumWords(bytes: Uint8Array): number {
  let sum = 0;
  for (let at = 0; at < bytes.length; at++) sum += at % 2 === 0 ? bytes[at]! * 256 : bytes[at]!;
  return sum;
}

/** The one's complement of such a sum, as `0x…`. */
export function internetChecksum(sum: number): string {
  let folded = sum;
  while (folded > 0xffff) folded = (folded % 0x10000) + Math.floor(folded / 0x10000);
  return `0x${(~folded & 0xffff).toString(16).padStart(4, '0')}`;
}
