/** The Huffman code of HPACK (RFC 7541, Appendix B). */

/**
 * The code length of each byte, in base 36. The code is canonical: shorter codes come first, and at equal length the
 * lower byte.
 */
const lengths = Array.from(
  [
    'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca',
    'd67777777777777777777777878djde6f56565666577666567655677777fbeds',
    'kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn',
    'qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq',
  ].join(''),
  (digit) => Number.parseInt(digit, 36),
);
/** The longest code, all ones, is EOS. Its first bits pad the last byte. */
const END_LENGTH = 30;

/** Bytes by length of their code, in the order of the codes. */
const byLength = Array.from({ length: END_LENGTH + 1 }, (_, length) =>
  lengths.flatMap((one, byte) => (one === length ? [byte] : [])),
);
/** The first code of each length. */
const firstCodes = byLength.reduce<number[]>(
  (codes, _, length) => [...codes, length === 0 ? 0 : (codes[length - 1]! + byLength[length - 1]!.length) * 2],
  [],
);
const codes = lengths.map((length, byte) => firstCodes[length]! + byLength[length]!.indexOf(byte));

export function huffmanLength(text: Uint8Array): number {
  return Math.ceil(text.reduce((bits, byte) => bits + lengths[byte]!, 0) / 8);
}

export function huffmanEncoded(text: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(huffmanLength(text)).fill(0);
  let position = 0;
  const put = (code: number, length: number): void => {
    for (let bit = length - 1; bit >= 0; bit--, position++) {
      bytes[position >> 3]! |= ((code >>> bit) & 1) << (7 - (position & 7));
    }
  };
  for (const byte of text) put(codes[byte]!, lengths[byte]!);
  const filling = 8 * bytes.length - position;
  put((1 << filling) - 1, filling);
  return bytes;
}

/** The decoded bytes, or null for invalid input: an unknown code, or wrong padding. */
export function huffmanDecoded(bytes: Uint8Array): Uint8Array | null {
  const text: number[] = [];
  let code = 0;
  let length = 0;
  for (let position = 0; position < 8 * bytes.length; position++) {
    code = code * 2 + ((bytes[position >> 3]! >> (7 - (position & 7))) & 1);
    length++;
    const byte = byLength[length]?.[code - firstCodes[length]!];
    if (byte !== undefined) {
      text.push(byte);
      [code, length] = [0, 0];
    } else if (length >= END_LENGTH) return null;
  }
  return length < 8 && code === (1 << length) - 1 ? Uint8Array.from(text) : null;
}
