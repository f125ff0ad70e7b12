/** gzip (RFC 1952). */
import { gunzipSync, gzipSync } from 'fflate';
import type { Packing } from '../../wire.ts';
import { continueCrc32 } from './crc32.ts';

/** The limit of the decompressed size: above any real message, and a guard against decompression bombs. */
export const BYTES_MAX = 1 << 24;

/** Whether packed bytes end in this checksum and size of their content. fflate checks neither. */
export function hasTrailer(packed: Uint8Array, sum: number, size: number): boolean {
  if (packed.length < 8) return false;
  const trailer = new DataView(packed.buffer, packed.byteOffset + packed.length - 8);
  return trailer.getUint32(0, true) === sum && trailer.getUint32(4, true) === size;
}

export const isIntact = (packed: Uint8Array, content: Uint8Array): boolean =>
  hasTrailer(packed, continueCrc32(0, content), content.length);

function unpacked(bytes: Uint8Array): Uint8Array | null {
  // The last four bytes hold the decompressed size, so oversized data is refused without decompressing it.
  const size =
    bytes.length < 18 ? Infinity : new DataView(bytes.buffer, bytes.byteOffset + bytes.length - 4).getUint32(0, true);
  if (size > BYTES_MAX) return null;
  try {
    const content = gunzipSync(bytes, { out: new Uint8Array(size) });
    return isIntact(bytes, content) ? content : null;
  } catch {
    return null;
  }
}

export const gzip: Packing = { name: 'gzip', unpack: unpacked, pack: (bytes) => gzipSync(bytes, { mtime: 0 }) };
