/** Files in gzip (RFC 1952). */
import { Gunzip } from 'fflate';
import { isIntact } from '../../wire/codecs/encodings/gzip.ts';
import { joined } from '../../wire/joined.ts';
import { fileError } from './file-error.ts';
import { InputError } from './input-error.ts';

/** A gzipped file is unpacked in memory. */
const UNPACKED_BYTES_MAX = 64_000_000;

/** Gzip files that were joined into one. bgzip writes one for every 64 kB. */
const MEMBERS_MAX = 5000;

/** Packed bytes that are unpacked at once: they grow by a factor of 1,032 at most. */
const PIECE_BYTES = 16_384;

type Bytes = { readonly length: number; subarray(start: number, end: number): Uint8Array };

export function isGzip(file: Bytes): boolean {
  const [first, second] = file.subarray(0, 2);
  return first === 0x1f && second === 0x8b;
}

/** fflate tells where a member ends only when the next one begins, so this header follows the file. */
const NEXT_HEADER = Uint8Array.of(0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0);

/**
 * The content of all members. A file that is cut off gives as much as it has. Nothing is unpacked beyond the limit.
 * @throws InputError where the file is damaged
 */
export function gunzip(file: Bytes): { readonly bytes: Uint8Array; readonly isWhole: boolean } {
  const pieces: Uint8Array[] = [];
  const ends: { readonly offset: number; readonly pieces: number }[] = [];
  let size = 0;
  const stream = new Gunzip((piece) => {
    pieces.push(piece);
    size += piece.length;
    if (size > UNPACKED_BYTES_MAX) throw fileError('capture.unpacked', { maximum: UNPACKED_BYTES_MAX });
  });
  stream.onmember = (offset) => {
    const count = ends.push({ offset, pieces: pieces.length });
    if (count > MEMBERS_MAX) throw fileError('file.gzip-members', { maximum: MEMBERS_MAX });
  };
  const push = (bytes: Uint8Array): boolean => {
    try {
      stream.push(bytes);
      return true;
    } catch (error) {
      if (error instanceof InputError) throw error;
      return false;
    }
  };
  for (let at = 0; at < file.length; at += PIECE_BYTES) {
    if (!push(file.subarray(at, at + PIECE_BYTES))) throw fileError('file.gzip-damaged');
  }
  const ofFile = pieces.length;
  const isWhole = push(NEXT_HEADER) && ends.at(-1)?.offset === file.length;
  for (const [at, end] of ends.entries()) {
    const content = joined(pieces.slice(ends[at - 1]?.pieces ?? 0, end.pieces));
    if (!isIntact(file.subarray(end.offset - 8, end.offset), content)) throw fileError('file.gzip-damaged');
  }
  return { bytes: joined(pieces.slice(0, ofFile)), isWhole };
}

/**
 * What a file holds, whether or not it is packed.
 * @throws InputError where only a part can be unpacked: half a list of edges would be another graph
 */
export function unpacked<File extends Bytes>(file: File): File | Uint8Array {
  if (!isGzip(file)) return file;
  const { bytes, isWhole } = gunzip(file);
  if (!isWhole) throw fileError('file.gzip-damaged');
  return bytes;
}
