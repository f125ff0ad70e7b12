/** The classic format of captures (IETF draft-ietf-opsawg-pcap). */
import { fileError } from '../text/file-error.ts';
import type { FileBytes } from '../file-bytes.ts';
import { u32At, u32In } from './bytes.ts';
import { PACKET_BYTES_MAX, type Packets } from './file.ts';

const FILE_HEAD = 24;

/**
 * Whether the file is little-endian, the nanoseconds per unit of its sub-second timestamps, and the length of each
 * record's header.
 */
type Form = { readonly little: boolean; readonly unit: number; readonly head: number };

const forms: { readonly [magic: number]: Form } = {
  0xa1b2c3d4: { little: false, unit: 1000, head: 16 },
  0xd4c3b2a1: { little: true, unit: 1000, head: 16 },
  0xa1b23c4d: { little: false, unit: 1, head: 16 },
  0x4d3cb2a1: { little: true, unit: 1, head: 16 },
  // "Modified pcap" of Kuznetzov's patches, as FRITZ!Box routers write it, also records each packet's interface.
  0xa1b2cd34: { little: false, unit: 1000, head: 24 },
  0x34cdb2a1: { little: true, unit: 1000, head: 24 },
};

export const isPcap = (file: FileBytes): boolean => file.length >= 4 && u32At(file.subarray(0, 4), 0) in forms;

/** @throws InputError where it is damaged */
export function* readPcap(file: FileBytes): Packets {
  const header = file.subarray(0, FILE_HEAD);
  const { little, unit, head } = forms[u32At(header, 0)]!;
  if (file.length < FILE_HEAD) return { names: new Map(), isCutOff: true };
  // The upper bits give the length of a frame's checksum.
  const link = u32In(header, 20, little) & 0xffff;
  let at = FILE_HEAD;
  for (let number = 1; at + head <= file.length; number++) {
    const offset = at + head;
    const record = file.subarray(at, offset);
    const [fraction, captured] = [u32In(record, 4, little), u32In(record, 8, little)];
    if (captured > PACKET_BYTES_MAX || fraction * unit >= 1e9) {
      throw fileError('capture.damaged', { packet: number, offset: at });
    }
    if (offset + captured > file.length) break;
    yield {
      at: BigInt(u32In(record, 0, little)) * 1_000_000_000n + BigInt(fraction * unit),
      link,
      place: 0,
      bytes: file.subarray(offset, offset + captured),
      length: Math.max(u32In(record, 12, little), captured),
      offset,
    };
    at = offset + captured;
  }
  return { names: new Map(), isCutOff: at < file.length };
}
