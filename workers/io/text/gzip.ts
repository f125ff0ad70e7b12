/** Files in gzip (RFC 1952). */
import { Gunzip } from 'fflate';
import { joined } from '../../wire/joined.ts';
import { fileError } from './file-error.ts';
import { InputError } from './input-error.ts';

/** A gzipped file is unpacked in memory. */
const UNPACKED_BYTES_MAX = 64_000_000;

/** Packed bytes that are unpacked at once: they grow by a factor of 1,032 at most. */
const PIECE_BYTES = 16_384;

type Bytes = { readonly length: number; subarray(start: number, end: number): Uint8Array };

export function isGzip(file: Bytes): boolean {
  const [first, second] = file.subarray(0, 2);
  return first === 0x1f && second === 0x8b;
}

/** As much as can be unpacked: the file may be cut off or damaged. Nothing is unpacked beyond the limit. */
export function gunzip(file: Bytes): { readonly bytes: Uint8Array; readonly isWhole: boolean } {
  const pieces: Uint8Array[] = [];
  let size = 0;
  const stream = new Gunzip((piece) => {
    pieces.push(piece);
    size += piece.length;
    if (size > UNPACKED_BYTES_MAX) throw fileError('capture.unpacked', { maximum: UNPACKED_BYTES_MAX });
  });
  try {
    for (let at = 0; at < file.length; at += PIECE_BYTES) stream.push(file.subarray(at, at + PIECE_BYTES));
    stream.push(new Uint8Array(), true);
    return { bytes: joined(pieces), isWhole: size > 0 };
  } catch (error) {
    if (error instanceof InputError) throw error;
    return { bytes: joined(pieces), isWhole: false };
  }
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
