/** `Math.random` and `node:crypto`, from the node's seed. */
import { end, missing } from './failure.ts';
import { host, library, type Bytes } from './host.ts';
import { ticks } from './timers.ts';

const WORD = 0x1_0000_0000;
let [a, b, c, counter] = [0, 0, 0, 0];

export function seedRandom(hex: string): void {
  const word = (index: number): number => parseInt(hex.slice(8 * index, 8 * index + 8), 16) | 0;
  [a, b, c, counter] = [word(0), word(1), word(2), word(3)];
}

/** Doty-Humphrey's SFC32. With 128 bits of state, no two nodes draw the same UUID. */
function randomWord(): number {
  const result = (a + b + counter) | 0;
  counter = (counter + 1) | 0;
  a = b ^ (b >>> 9);
  b = (c + (c << 3)) | 0;
  c = (((c << 21) | (c >>> 11)) + result) | 0;
  return result >>> 0;
}

export const random = (): number => ((randomWord() >>> 11) + randomWord() / WORD) / 0x20_0000;

function randomFillSync<View extends ArrayBufferView>(view: View, offset = 0, size = view.byteLength - offset): View {
  const bytes = new Uint8Array(view.buffer, view.byteOffset + offset, size);
  for (let at = 0; at < size; at++) bytes[at] = randomWord();
  return view;
}

function randomUUID(): string {
  const hex = (word: number): string => (word >>> 0).toString(16).padStart(8, '0');
  const version = hex((randomWord() & 0xffff0fff) | 0x4000);
  const variant = hex((randomWord() & 0x3fffffff) | 0x80000000);
  const middle = `${version.slice(0, 4)}-${version.slice(4)}-${variant.slice(0, 4)}-${variant.slice(4)}`;
  return `${hex(randomWord())}-${middle}${hex(randomWord())}`;
}

function createHash(algorithm: string) {
  const { Buffer } = library('buffer');
  let hex = '';
  return {
    update(data: unknown, encoding?: string) {
      hex += Buffer.from(data, encoding).toString('hex');
      return this;
    },
    digest(encoding?: string) {
      const digest = host.hash(`${algorithm.toLowerCase().replace('-', '')} ${hex}`);
      const bytes = Buffer.from(digest ?? end('missing', `crypto.createHash('${algorithm}')`), 'hex');
      return encoding ? bytes.toString(encoding) : bytes;
    },
  };
}

export const webcrypto = {
  randomUUID,
  getRandomValues: (view: ArrayBufferView) => randomFillSync(view),
  subtle: missing('crypto.subtle'),
};

export const crypto = {
  ...webcrypto,
  webcrypto,
  randomFillSync,
  createHash,
  randomBytes(size: number, callback?: (error: null, bytes: Bytes) => void) {
    const bytes = randomFillSync(library('buffer').Buffer.from(new ArrayBuffer(size)));
    return callback ? void ticks.push(() => callback(null, bytes)) : bytes;
  },
  randomInt(first: number, second?: number) {
    const [low, high] = second === undefined ? [0, first] : [first, second];
    return low + Math.floor(random() * (high - low));
  },
};
