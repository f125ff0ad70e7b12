import { closeSync, openSync, readSync } from 'node:fs';
import { placeAt, type TextPlace } from '../../io/text/decode.ts';
import { decoderOf, encodingOf } from '../../io/text/encoding.ts';
import { isGzip, unpacked } from '../../io/text/gzip.ts';
import { fileError } from '../../io/text/file-error.ts';
import { CommandError } from './terminal.ts';

/** The longest line in characters, above any line of a tape. A file without line ends is not in this format. */
export const LINE_MAX = 100_000_000;
const CHUNK = 1 << 16;

/** Chunks of a file; each is overwritten by the next. */
export function* piecesOf(file: string): Generator<Uint8Array> {
  const buffer = Buffer.allocUnsafe(CHUNK);
  const descriptor = openSync(file, 'r');
  try {
    for (let length = readSync(descriptor, buffer); length > 0; length = readSync(descriptor, buffer)) {
      yield buffer.subarray(0, length);
    }
  } finally {
    closeSync(descriptor);
  }
}

/** The position reached by advancing `offset` characters through this text. */
function beyond({ line, column }: TextPlace, text: string, offset: number): TextPlace {
  const inner = placeAt(text, offset);
  return inner.line === 1 ? { line, column: column + offset } : { line: line + inner.line - 1, column: inner.column };
}

/** A compressed file is decompressed in memory. */
function* plainPiecesOf(file: string): Generator<Uint8Array> {
  const packed: Uint8Array[] = [];
  let isPacked: boolean | undefined;
  for (const piece of piecesOf(file)) {
    if ((isPacked ??= isGzip(piece))) packed.push(Uint8Array.from(piece));
    else yield piece;
  }
  if (isPacked) yield unpacked(Buffer.concat(packed));
}

function* textsOf(file: string): Generator<string> {
  let decoders: readonly [TextDecoder, TextDecoder] | null = null;
  let place: TextPlace = { line: 1, column: 1 };
  for (const piece of plainPiecesOf(file)) {
    const encoding: string = decoders ? decoders[0].encoding : encodingOf(piece);
    decoders ??= [decoderOf(encoding), decoderOf(encoding, { fatal: true })];
    const [lenient, strict] = decoders;
    const text = lenient.decode(piece, { stream: true });
    try {
      strict.decode(piece, { stream: true });
    } catch {
      throw fileError('file.encoding-broken', {
        encoding: encoding.toUpperCase(),
        ...beyond(place, text, text.indexOf('\uFFFD')),
      });
    }
    place = beyond(place, text, text.length);
    yield text;
  }
}

/**
 * Lines of a file in the encoding of its byte order mark, read in chunks: a tape may be longer than a string.
 * @throws CommandError or InputError, or a file system error
 */
export function* linesOf(file: string): Generator<string> {
  let parts: string[] = [];
  let length = 0;
  let line = 1;
  for (const text of textsOf(file)) {
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      yield parts.join('') + text.slice(start, end);
      parts = [];
      length = 0;
      line += 1;
      start = end + 1;
    }
    parts.push(text.slice(start));
    length += text.length - start;
    if (length > LINE_MAX) {
      throw new CommandError(
        'line {line}: more than {maximum} characters without a line end; one operation a line is expected',
        { line, maximum: LINE_MAX },
      );
    }
  }
  yield parts.join('');
}
