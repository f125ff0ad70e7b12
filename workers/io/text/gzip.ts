/** Files in gzip (RFC 1952). */
import { Gunzip } from 'fflate';
import { continueCrc32 } from '../../wire/codecs/encodings/crc32.ts';
import { hasTrailer } from '../../wire/codecs/encodings/gzip.ts';
import { joined } from '../../wire/joined.ts';
import { fileError } from './file-error.ts';
import { InputError } from './input-error.ts';

/** A gzipped file is unpacked in memory. */
const UNPACKED_BYTES_MAX = 64_000_000;

/** The most members in a concatenated gzip file. bgzip writes one for every 64 kB. */
const MEMBERS_MAX = 5000;

/** Compressed bytes per step: they expand by a factor of 1,032 at most. */
const PIECE_BYTES = 16_384;

type Bytes = { readonly length: number; subarray(start: number, end: number): Uint8Array };

export function isGzip(file: Bytes): boolean {
  const [first, second] = file.subarray(0, 2);
  return first === 0x1f && second === 0x8b;
}

/** fflate reports where a member ends only when the next one begins, so this header follows the file. */
const NEXT_HEADER = Uint8Array.of(0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0);

/** A part of a file's content, and how many of the file's bytes have been read for it. */
export type Piece = { readonly bytes: Uint8Array; readonly read: number };

/**
 * The content of all members, piece by piece. A file that is cut off gives as much as it has.
 * @returns whether the file is whole
 * @throws InputError where it is damaged
 */
export function* gunzipPieces(file: Bytes): Generator<Piece, boolean, void> {
  const pieces: Uint8Array[] = [];
  let [sum, size, members, end] = [0, 0, 0, 0];
  const stream = new Gunzip((piece) => {
    pieces.push(piece);
    sum = continueCrc32(sum, piece);
    size += piece.length;
  });
  stream.onmember = (offset) => {
    if (++members > MEMBERS_MAX) throw fileError('file.gzip-members', { maximum: MEMBERS_MAX });
    if (!hasTrailer(file.subarray(offset - 8, offset), sum, size)) throw fileError('file.gzip-damaged');
    [sum, size, end] = [0, 0, offset];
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
    yield { bytes: joined(pieces.splice(0)), read: at };
  }
  return push(NEXT_HEADER) && end === file.length;
}

/** `gunzipPieces` as one array. Nothing is unpacked beyond the limit. */
export function gunzip(file: Bytes): { readonly bytes: Uint8Array; readonly isWhole: boolean } {
  const pieces: Uint8Array[] = [];
  const unpacking = gunzipPieces(file);
  for (let [next, size] = [unpacking.next(), 0]; ; next = unpacking.next()) {
    if (next.done === true) return { bytes: joined(pieces), isWhole: next.value };
    pieces.push(next.value.bytes);
    size += next.value.bytes.length;
    if (size > UNPACKED_BYTES_MAX) throw fileError('capture.unpacked', { maximum: UNPACKED_BYTES_MAX });
  }
}

/**
 * A file's content, decompressed if necessary.
 * @throws InputError where only a part can be unpacked: half a list of edges would be another graph
 */
export function unpacked<File extends Bytes>(file: File): File | Uint8Array {
  if (!isGzip(file)) return file;
  const { bytes, isWhole } = gunzip(file);
  if (!isWhole) throw fileError('file.gzip-damaged');
  return bytes;
}
