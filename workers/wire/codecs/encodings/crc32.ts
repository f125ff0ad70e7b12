/** CRC-32 (IEEE 802.3) and CRC-32C (Castagnoli), by their reversed polynomials. */
function table(polynomial: number): readonly number[] {
  return Array.from({ length: 256 }, (_, byte) => {
    let value = byte;
    for (let bit = 0; bit < 8; bit++) value = (value & 1) === 1 ? (value >>> 1) ^ polynomial : value >>> 1;
    return value >>> 0;
  });
}

const tables = { ieee: table(0xedb8_8320), castagnoli: table(0x82f6_3b78) };

/** The checksum as eight hexadecimal digits. */
export function crc32(bytes: Uint8Array, kind: keyof typeof tables = 'ieee'): string {
  const sum = bytes.reduce((before, byte) => (before >>> 8) ^ tables[kind][(before ^ byte) & 0xff]!, 0xffff_ffff);
  return (~sum >>> 0).toString(16).padStart(8, '0');
}
