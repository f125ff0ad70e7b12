import { lastAtMost } from '../../core/util/binary-search.ts';
import { fileError } from './file-error.ts';
import { InputError, shown } from './input-error.ts';

/** The largest text file: enough for any network that can be drawn, and small enough for a phone. */
export const BYTES_MAX = 20_000_000;

/** A saved scenario or recording holds a capture as hexadecimal digits: this is room for two of the largest. */
export const SAVED_BYTES_MAX = 400_000_000;

/** A position in a text, counted from 1. */
export type TextPlace = { readonly line: number; readonly column: number };

/** Maps offsets (UTF-16 code units) to positions. The lines are indexed once, so that lookups are cheap. */
export function placesIn(text: string): (offset: number) => TextPlace {
  const starts = [0];
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) starts.push(end + 1);
  return (offset) => {
    const line = Math.max(0, lastAtMost(starts, offset));
    return { line: line + 1, column: offset - starts[line]! + 1 };
  };
}

/** The position of one offset. */
export function placeAt(text: string, offset: number): TextPlace {
  let line = 1;
  let start = 0;
  for (let end = text.indexOf('\n'); end >= 0 && end < offset; end = text.indexOf('\n', start)) {
    line += 1;
    start = end + 1;
  }
  return { line, column: offset - start + 1 };
}

/** The signatures that identify an encoding, in hexadecimal digits. The first match counts. */
const signatures: readonly (readonly [start: RegExp, encoding: string])[] = [
  // Byte-order marks.
  [/^efbbbf/, 'utf-8'],
  [/^(fffe0000|0000feff)/, 'utf-32'],
  [/^fffe/, 'utf-16le'],
  [/^feff/, 'utf-16be'],
  // Without a mark: the formats begin with characters of ASCII, whose other bytes are 0 (RFC 4627, section 3).
  [/^(?!00)..000000/, 'utf-32'],
  [/^(?!00)..00/, 'utf-16le'],
  [/^00(?!00)../, 'utf-16be'],
  [/^000000(?!00)../, 'utf-32'],
];

/** Binary formats that users take for text, because a program shows them as a table. */
const packings: readonly (readonly [start: RegExp, format: string])[] = [
  [/^504b0304/, 'ZIP, as .xlsx and .ods are'],
  [/^d0cf11e0/, 'an .xls workbook'],
  [/^1f8b/, 'gzip'],
];

/**
 * The encoding of a file: by its byte-order mark, else by its pattern of zero bytes, else the one that an XML
 * declaration names, else UTF-8.
 * @param start its first bytes
 * @throws InputError if the file is not text
 */
export function encodingOf(start: Uint8Array): string {
  const first = Array.from(start.subarray(0, 4), (byte) => byte.toString(16).padStart(2, '0')).join('');
  const packing = packings.find(([pattern]) => pattern.test(first));
  if (packing) throw fileError('file.packed', { format: packing[1] });
  const signature = signatures.find(([pattern]) => pattern.test(first));
  if (signature) return signature[1];
  const declared = /^\s*<\?xml[^>]*?\sencoding\s*=\s*["']([^"'>]*)["']/.exec(
    new TextDecoder('latin1').decode(start.subarray(0, 200)),
  )?.[1];
  // The declaration was read byte by byte, so whatever it says, this is no UTF-16.
  return declared === undefined || /^utf-?16/i.test(declared) ? 'utf-8' : declared;
}

/** @throws InputError for an encoding that is not known */
export function decoderOf(encoding: string, options: TextDecoderOptions = {}): TextDecoder {
  try {
    return new TextDecoder(encoding, options);
  } catch {
    throw fileError('file.encoding-unknown', { encoding: shown(encoding) });
  }
}

/**
 * The text of a file.
 * @param maximum bytes that are read at most
 * @throws InputError when it is too large, empty, compressed, or not in its encoding
 */
export function decodeText(bytes: Uint8Array, maximum = BYTES_MAX): string {
  if (bytes.length > maximum) throw new InputError('file.too-large', { bytes: bytes.length, maximum });
  const encoding = encodingOf(bytes);
  const text = decoderOf(encoding).decode(bytes);
  if (text.trim() === '') throw new InputError('file.empty');
  if (text.includes('\uFFFD')) assertWellFormed(bytes, encoding, text);
  return text;
}

function assertWellFormed(bytes: Uint8Array, encoding: string, text: string): void {
  try {
    decoderOf(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw fileError('file.encoding-broken', {
      encoding: encoding.toUpperCase(),
      ...placeAt(text, text.indexOf('\uFFFD')),
    });
  }
}
