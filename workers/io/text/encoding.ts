/** From bytes to text. `chardet` is large, so only the code that opens files imports this. */
import { analyse } from 'chardet';
import { BYTES_MAX, placeAt } from './decode.ts';
import { fileError } from './file-error.ts';
import { InputError, shown } from './input-error.ts';

const SAMPLE_BYTES = 16_384;

/** From shortly before the first byte that is not plain ASCII; empty without one. */
function sampleOf(bytes: Uint8Array): Uint8Array {
  let at = 0;
  while (at < bytes.length && bytes[at]! > 0 && bytes[at]! < 0x80) at++;
  const start = at < bytes.length ? Math.max(0, at - 1000) : at;
  return bytes.subarray(start, start + SAMPLE_BYTES);
}

/**
 * A few names are too little for `chardet`'s statistics of languages, which take a short Chinese table for Latin or
 * Cyrillic. So Unicode comes first, and GB18030 wins a doubtful case whose bytes come in pairs, as those of EUC do.
 */
function guessEncoding(sample: Uint8Array): string {
  const matches = analyse(sample).filter(({ confidence }) => confidence > 0);
  const sure = matches.find(({ name, confidence }) => name.startsWith('UTF') && confidence >= 80);
  const best = sure ?? matches.find(({ confidence }) => confidence === 100);
  if (best) return best.name;
  return matches.some(({ name }) => name === 'EUC-KR') ? 'gb18030' : (matches[0]?.name ?? 'utf-8');
}

/** The encoding that an XML declaration names, or else the one that the bytes fit. @param bytes a file, or its beginning */
export function encodingOf(bytes: Uint8Array): string {
  const declared = /^\s*<\?xml[^>]*?\sencoding\s*=\s*["']([^"'>]*)["']/.exec(
    new TextDecoder('latin1').decode(bytes.subarray(0, 200)),
  )?.[1];
  // The declaration was read byte by byte, so whatever it says, this is no UTF-16.
  if (declared !== undefined) return /^utf-?16/i.test(declared) ? 'utf-8' : declared;
  const sample = sampleOf(bytes);
  const encoding = sample.length === 0 ? 'utf-8' : guessEncoding(sample);
  if (!/^UTF-(16|32)/.test(encoding) && bytes.subarray(0, 16).includes(0)) throw fileError('file.binary');
  return encoding;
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
 * @throws InputError when it is too large, empty, no text, or not in its encoding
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
