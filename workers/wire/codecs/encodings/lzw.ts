/** LZW with codes of growing width, lowest bits first, as Go's compress/lzw writes it. */
const CLEAR = 256;
const END = 257;
const FIRST_WIDTH = 9;
const WIDTH_MAX = 12;
const CODES_MAX = 1 << WIDTH_MAX;
/** The limit of the decompressed size: above any real message, and a guard against decompression bombs. */
const BYTES_MAX = 1 << 24;

export function lzwPacked(bytes: Uint8Array): Uint8Array {
  const packed: number[] = [];
  let known = new Map<number, number>();
  let [last, width, bits, count] = [END, FIRST_WIDTH, 0, 0];
  const put = (code: number): void => {
    bits |= code << count;
    for (count += width; count >= 8; count -= 8, bits >>>= 8) packed.push(bits & 0xff);
  };
  const begin = (): void => {
    put(CLEAR);
    [last, width, known] = [END, FIRST_WIDTH, new Map()];
  };
  /** Emits a code, which adds one entry to the decoder's table. A full table is cleared. */
  const learn = (code: number): void => {
    put(code);
    last++;
    if (last === 1 << width) width++;
    if (last === CODES_MAX - 1) begin();
  };
  begin();
  let code = -1;
  for (const byte of bytes) {
    const key = code * 256 + byte;
    const longer = code < 0 ? byte : known.get(key);
    if (longer === undefined) {
      learn(code);
      if (last !== END) known.set(key, last);
    }
    code = longer ?? byte;
  }
  if (code >= 0) learn(code);
  put(END);
  if (count > 0) packed.push(bits & 0xff);
  return Uint8Array.from(packed);
}

/** The decompressed bytes, or null if the input is not valid LZW. */
export function lzwUnpacked(packed: Uint8Array): Uint8Array | null {
  const bytes: number[] = [];
  /** For each code, the offset and length of its bytes in the output. */
  let known = new Map<number, readonly [start: number, length: number]>();
  let [next, width, bits, count] = [END, FIRST_WIDTH, 0, 0];
  let before: readonly [start: number, length: number] | null = null;
  for (const byte of packed) {
    bits |= byte << count;
    count += 8;
    if (count < width) continue;
    const code = bits & ((1 << width) - 1);
    bits >>>= width;
    count -= width;
    if (code === END) return Uint8Array.from(bytes);
    if (code === CLEAR) {
      [next, width, known, before] = [END, FIRST_WIDTH, new Map(), null];
      continue;
    }
    // A new code is the previous sequence plus the first byte of the current one.
    if (before !== null && next < CODES_MAX) known.set(next, [before[0], before[1] + 1]);
    const start = bytes.length;
    const [from, length] = code < CLEAR ? [-1, 1] : (known.get(code) ?? [0, 0]);
    if (length === 0 || start + length > BYTES_MAX) return null;
    for (let at = 0; at < length; at++) bytes.push(from < 0 ? code : bytes[from + at]!);
    before = [start, length];
    if (next < CODES_MAX - 1 || width < WIDTH_MAX) next++;
    if (next === 1 << width && width < WIDTH_MAX) width++;
  }
  return null;
}
