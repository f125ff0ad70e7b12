/** CRC-32 (IEEE 802.3) and CRC-32C (Castagnoli), by their reversed polynomials. */
function table(polynomial: number): readonly number[] {
  return Array.from({ length: 256 }, (_, byte) => {
    let value = byte;
    for (let bit = 0; bit < 8; bit++) value = (value & 1) === 1 ? (value >>> 1) ^ polynomial : value >>> 1;
    return value >>> 0;
  });
}

const tables = { ieee: table(0xedb8_8320), castagnoli: table(0x82f6_3b78) };

/** @param before the checksum of the bytes before these */
export function continueCrc32(before: number, bytes: Uint8Array, kind: keyof typeof tables = 'ieee'): number {
  const sums = tables[kind];
  let sum = ~before;
  for (let at = 0; at < bytes.length; at++) sum = (sum >>> 8) ^ sums[(sum ^ bytes[at]!) & 0xff]!;
  return ~sum >>> 0;
}

/** The checksum as eight hexadecimal digits. */
export function crc32(bytes: Uint8Array, kind: keyof typeof tables = 'ieee'): string {
  return continueCrc32(0, bytes, kind).toString(16).padStart(8, '0');
}
