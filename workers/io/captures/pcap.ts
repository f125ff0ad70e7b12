/** The classic format of captures (IETF draft-ietf-opsawg-pcap). */
import { InputError } from '../text/input-error.ts';
import { PACKET_BYTES_MAX, type CapturedPacket, type CaptureFile, type Keep } from './file.ts';

const FILE_HEAD = 24;

/**
 * Whether its numbers have their lowest byte first, the nanoseconds in a unit of its fractions of a second, and the
 * bytes before each packet.
 */
type Form = { readonly little: boolean; readonly unit: number; readonly head: number };

const forms: { readonly [magic: number]: Form } = {
  0xa1b2c3d4: { little: false, unit: 1000, head: 16 },
  0xd4c3b2a1: { little: true, unit: 1000, head: 16 },
  0xa1b23c4d: { little: false, unit: 1, head: 16 },
  0x4d3cb2a1: { little: true, unit: 1, head: 16 },
  // "Modified pcap" of Kuznetzov's patches, as FRITZ!Box routers write it, also tells each packet's interface.
  0xa1b2cd34: { little: false, unit: 1000, head: 24 },
  0x34cdb2a1: { little: true, unit: 1000, head: 24 },
};

export function isPcap(bytes: Uint8Array): boolean {
  return bytes.length >= 4 && new DataView(bytes.buffer, bytes.byteOffset).getUint32(0) in forms;
}

/** @throws InputError where it is damaged */
export function readPcap(bytes: Uint8Array, keep: Keep = () => true): CaptureFile {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const { little, unit, head } = forms[view.getUint32(0)]!;
  if (bytes.length < FILE_HEAD) return { packets: [], names: new Map(), isCutOff: true };
  // The upper bits say how long the checksum of a frame is.
  const link = view.getUint32(20, little) & 0xffff;
  const packets: CapturedPacket[] = [];
  let at = FILE_HEAD;
  for (let number = 1; at + head <= bytes.length; number++) {
    const [fraction, captured] = [view.getUint32(at + 4, little), view.getUint32(at + 8, little)];
    if (captured > PACKET_BYTES_MAX || fraction * unit >= 1e9) {
      throw new InputError('capture.damaged', { packet: number, offset: at });
    }
    const start = at + head;
    if (start + captured > bytes.length) break;
    const packet = {
      at: BigInt(view.getUint32(at, little)) * 1_000_000_000n + BigInt(fraction * unit),
      link,
      place: 0,
      bytes: bytes.subarray(start, start + captured),
      length: Math.max(view.getUint32(at + 12, little), captured),
      offset: at,
    };
    if (keep(packet)) packets.push(packet);
    at = start + captured;
  }
  return { packets, names: new Map(), isCutOff: at < bytes.length };
}
