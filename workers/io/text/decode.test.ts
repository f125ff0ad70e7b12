// From bytes to text: each encoding by what tells it apart.
import { describe, expect, test } from 'vitest';
import { decodeText } from './decode.ts';
import { bytesOf, complaint } from '../testing/read.ts';

const text = '{"name": "Zürich 苏黎世"}';
const utf16 = (bigEndian: boolean, mark: string): Uint8Array =>
  Uint8Array.from(
    Array.from(mark + text).flatMap((character) => {
      const pair = [character.charCodeAt(0) & 0xff, character.charCodeAt(0) >> 8];
      return bigEndian ? pair.reverse() : pair;
    }),
  );

test.each([
  ['UTF-8', bytesOf(text)],
  ['UTF-8 with a mark', bytesOf(`\uFEFF${text}`)],
  ['UTF-16, little end first', utf16(false, '\uFEFF')],
  ['UTF-16, big end first', utf16(true, '\uFEFF')],
  ['UTF-16, little end first, without a mark', utf16(false, '')],
  ['UTF-16, big end first, without a mark', utf16(true, '')],
])('%s', (_, bytes) => expect(decodeText(bytes)).toBe(text));

describe('what is no text, or does not say in which encoding it is', () => {
  const latin1 = Uint8Array.from('key\nZürich', (character) => character.charCodeAt(0));
  test.each([
    [
      'a code page',
      latin1,
      'Line 2, column 2: these bytes are not UTF-8, so the file was written in another encoding; save it as UTF-8.',
    ],
    [
      'UTF-32',
      Uint8Array.of(0xff, 0xfe, 0, 0, 0x31, 0, 0, 0),
      'The file says that its encoding is "utf-32", which is not supported; save it as UTF-8.',
    ],
    [
      'a workbook',
      bytesOf('PK\u0003\u0004...'),
      'The file is compressed (ZIP, as .xlsx and .ods are); unpack it, or save it as text (a table as CSV).',
    ],
  ])('%s', (_, bytes, sentence) => expect(complaint(() => decodeText(bytes))).toBe(sentence));
});
