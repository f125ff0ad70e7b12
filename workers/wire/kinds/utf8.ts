/** UTF-8 (RFC 3629) for the core, which knows no `TextDecoder`. */

/** The smallest code point that needs 2, 3 or 4 bytes. Overlong encodings are invalid. */
const smallest = [0, 0, 0x80, 0x800, 0x10000];

function sequenceLength(first: number): number {
  if (first < 0x80) return 1;
  if (first >= 0xc2 && first < 0xe0) return 2;
  if (first >= 0xe0 && first < 0xf0) return 3;
  return first >= 0xf0 && first < 0xf5 ? 4 : 0;
}

/** The code point at `at`, or -1. */
function codePointAt(bytes: Uint8Array, at: number, length: number): number {
  let point = bytes[at]! & (length === 1 ? 0x7f : 0x7f >> length);
  for (let next = at + 1; next < at + length; next++) {
    const byte = bytes[next] ?? 0;
    if ((byte & 0xc0) !== 0x80) return -1;
    point = (point << 6) | (byte & 0x3f);
  }
  const surrogate = point >= 0xd800 && point < 0xe000;
  return surrogate || point > 0x10ffff || point < smallest[length]! ? -1 : point;
}

/** Every engine takes this many arguments in one call. */
export const AT_ONCE = 8192;

/** @returns null for bytes that are not valid UTF-8 */
export function decodeUtf8(bytes: Uint8Array): string | null {
  let at = 0;
  while (at < bytes.length && at < AT_ONCE && bytes[at]! < 0x80) at++;
  let text: string = Reflect.apply(String.fromCharCode, null, at === bytes.length ? bytes : bytes.subarray(0, at));
  while (at < bytes.length) {
    const length = sequenceLength(bytes[at]!);
    const point = length === 0 ? -1 : codePointAt(bytes, at, length);
    if (point < 0) return null;
    text += String.fromCodePoint(point);
    at += length;
  }
  return text;
}

/** A lone surrogate becomes U+FFFD, as with `TextEncoder`. */
export function encodeUtf8(text: string): Uint8Array {
  // Most texts in messages are ASCII.
  const short = new Uint8Array(text.length);
  let length = 0;
  for (; length < text.length && text.charCodeAt(length) < 0x80; length++) short[length] = text.charCodeAt(length);
  return length === text.length ? short : encodeBeyondAscii(text);
}

function encodeBeyondAscii(text: string): Uint8Array {
  const bytes: number[] = [];
  for (const character of text) {
    const code = character.codePointAt(0)!;
    const point = code >= 0xd800 && code < 0xe000 ? 0xfffd : code;
    if (point < 0x80) bytes.push(point);
    else if (point < 0x800) bytes.push(0xc0 | (point >> 6), 0x80 | (point & 0x3f));
    else if (point < 0x10000) bytes.push(0xe0 | (point >> 12), 0x80 | ((point >> 6) & 0x3f), 0x80 | (point & 0x3f));
    else {
      bytes.push(
        0xf0 | (point >> 18),
        0x80 | ((point >> 12) & 0x3f),
        0x80 | ((point >> 6) & 0x3f),
        0x80 | (point & 0x3f),
      );
    }
  }
  return Uint8Array.from(bytes);
}

/** How many bytes a text takes. */
export function utf8Length(text: string): number {
  let length = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    // Half of a pair of surrogates is half of four bytes.
    length += unit < 0x80 ? 1 : unit < 0x800 || (unit >= 0xd800 && unit < 0xe000) ? 2 : 3;
  }
  return length;
}
