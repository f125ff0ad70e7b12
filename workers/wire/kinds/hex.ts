import { AT_ONCE } from './utf8.ts';

const [ZERO, LETTERS] = [0x30, 0x57];
/** The codes of the digits, from `0` to `f`. */
const codes = Uint8Array.from({ length: 16 }, (_, value) => value + (value < 10 ? ZERO : LETTERS));
/** The value of each hex digit, by character code; 16 or more for other characters. */
const values = Uint8Array.from({ length: 128 }, (_, code) =>
  code <= 0x39 ? code - ZERO : code <= 0x40 || code === 0x60 ? 16 : (code | 0x20) - LETTERS,
);

/** Up to this many bytes, concatenating strings is faster than allocating a buffer. */
const FEW = 32;
const pairs = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Bytes as hexadecimal digits, two a byte. */
export function hexOf(bytes: Uint8Array): string {
  if (bytes.length <= FEW) return bytes.reduce((text, byte) => text + pairs[byte]!, '');
  const digits = new Uint8Array(2 * bytes.length);
  for (let at = 0; at < bytes.length; at++) {
    digits[2 * at] = codes[bytes[at]! >> 4]!;
    digits[2 * at + 1] = codes[bytes[at]! & 0x0f]!;
  }
  let text = '';
  for (let at = 0; at < digits.length; at += AT_ONCE) {
    text += Reflect.apply(String.fromCharCode, null, digits.subarray(at, at + AT_ONCE));
  }
  return text;
}

/** Whether a text is hexadecimal digits, two a byte. */
export const isHex = (text: string): boolean => text.length % 2 === 0 && !/[^\da-f]/i.test(text);

/** Parses hexadecimal digits into bytes; null if the text is invalid. */
export function bytesOfHex(text: string): Uint8Array | null {
  if (text.length % 2 !== 0) return null;
  const bytes = new Uint8Array(text.length / 2);
  for (let at = 0; at < text.length; at++) {
    const value = values[text.charCodeAt(at)] ?? 16;
    if (value >= 16) return null;
    bytes[at >> 1] = (bytes[at >> 1]! << 4) | value;
  }
  return bytes;
}
