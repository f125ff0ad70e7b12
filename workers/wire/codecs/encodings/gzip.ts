/** gzip (RFC 1952). */
import { gunzipSync, gzipSync } from 'fflate';
import type { Packing } from '../../wire.ts';

/** More than any message unpacks to. What was made to grow without an end is refused. */
export const BYTES_MAX = 1 << 24;

function unpacked(bytes: Uint8Array): Uint8Array | null {
  // The last four bytes say how long the text is, so nobody has to unpack what is too long.
  const size =
    bytes.length < 18 ? Infinity : new DataView(bytes.buffer, bytes.byteOffset + bytes.length - 4).getUint32(0, true);
  if (size > BYTES_MAX) return null;
  try {
    return gunzipSync(bytes, { out: new Uint8Array(size) });
  } catch {
    return null;
  }
}

export const gzip: Packing = { name: 'gzip', unpack: unpacked, pack: (bytes) => gzipSync(bytes, { mtime: 0 }) };
