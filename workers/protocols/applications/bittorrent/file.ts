/** The file itself: the bytes of its pieces, and their hashes. */
import { sha1 } from '@noble/hashes/legacy.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeUtf8 } from '../../../wire/kinds/utf8.ts';
import type { Config } from './state.ts';

/** A piece is filled with its index. Damage flips the lowest bit of its first byte. */
export function pieceOf(piece: number, length: number, isDamaged: boolean): Uint8Array {
  const bytes = new Uint8Array(length).fill(piece % 256);
  if (isDamaged) bytes[0] = bytes[0]! ^ 1;
  return bytes;
}

export function hashOf(piece: number, length: number, isDamaged: boolean): string {
  return bytesToHex(sha1(pieceOf(piece, length, isDamaged)));
}

/** The info hash, which identifies the file in a handshake (BEP 3, "info dictionary"). */
export function infoHash({ pieces, pieceLength }: Pick<Config, 'pieces' | 'pieceLength'>): string {
  const head = encodeUtf8(
    `d6:lengthi${pieces * pieceLength}e4:name4:file12:piece lengthi${pieceLength}e6:pieces${20 * pieces}:`,
  );
  const hashes = Array.from({ length: pieces }, (_piece, piece) => sha1(pieceOf(piece, pieceLength, false)));
  return bytesToHex(sha1(Uint8Array.from([...head, ...hashes.flatMap((hash) => [...hash]), ...encodeUtf8('e')])));
}
