// From bytes to text: each encoding by what tells it apart.
import { expect, test } from 'vitest';
import { decodeText } from './encoding.ts';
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

const fromHex = (digits: string): Uint8Array => Buffer.from(digits, 'hex');

test.each([
  ['GBK', 'c6f0b5e32cd6d5b5e32cc8a8d6d80a412c422c350a', '起点,终点,权重\nA,B,5\n'],
  ['GBK', '736f757263652c7461726765740ab1b1bea92cc9cfbaa30a', 'source,target\n北京,上海\n'],
  ['Windows-1252', '6b65790a5afc72696368', 'key\nZürich'],
])('a short table in %s', (_, digits, table) => expect(decodeText(fromHex(digits))).toBe(table));

test('a name in GBK is found after a long stretch of ASCII', () => {
  const rows = 'a,b\n'.repeat(20_000);
  expect(decodeText(Buffer.concat([bytesOf(rows), fromHex('b1b1bea9')]))).toBe(`${rows}北京`);
});

test.each([
  ['UTF-32', 'fffe000031000000', 'is not supported; save it as UTF-8'],
  ['a workbook', '504b030414000600080000002100a453c5cf4e01', 'This is no text file'],
])('%s is refused', (_, digits, cause) => expect(complaint(() => decodeText(fromHex(digits)))).toContain(cause));
