/** Numbers and texts in packets, without a `DataView` for each packet. Bytes beyond the end count as 0. */
import { hexOf } from '../../wire/kinds/hex.ts';
import { PACKET_BYTES_MAX } from './file.ts';

export const u16At = (bytes: Uint8Array, at: number): number => (bytes[at]! << 8) | bytes[at + 1]!;

export const u32At = (bytes: Uint8Array, at: number): number => u16At(bytes, at) * 0x1_0000 + u16At(bytes, at + 2);

/** `u32At`, or its little-endian form. */
export function u32In(bytes: Uint8Array, at: number, little: boolean): number {
  if (!little) return u32At(bytes, at);
  return (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;
}

export function hasAt(bytes: Uint8Array, at: number, text: string): boolean {
  for (let index = 0; index < text.length; index++) if (bytes[at + index] !== text.charCodeAt(index)) return false;
  return true;
}

/** Whether the captured bytes in this range are printable ASCII. */
export function isPrintable(bytes: Uint8Array, at: number, length: number): boolean {
  return bytes.subarray(at, at + length).every((byte) => byte >= 0x20 && byte < 0x7f);
}

const decoder = new TextDecoder();

export const textAt = (bytes: Uint8Array, at: number, end: number): string => decoder.decode(bytes.subarray(at, end));

/** The two characters of each byte, as one number in the byte order of this machine. */
const digitPairs = new Uint16Array(
  new TextEncoder().encode(hexOf(Uint8Array.from({ length: 256 }, (_, byte) => byte))).buffer,
);
const digits = new Uint16Array(PACKET_BYTES_MAX);

/** `hexOf` for the bytes of a packet. It is several times as fast, with a decoder that the pure core does not have. */
export function hexOfPacket(bytes: Uint8Array): string {
  for (let at = 0; at < bytes.length; at++) digits[at] = digitPairs[bytes[at]!]!;
  return decoder.decode(digits.subarray(0, bytes.length));
}

export const nothing: Uint8Array = new Uint8Array();
