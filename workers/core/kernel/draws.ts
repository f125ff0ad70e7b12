/**
 * Keyed randomness: a draw is a function of what it is for, never of what was drawn before, so cutting one link
 * changes no draw anywhere else.
 *
 * The generator is Philox4x32-10 (Salmon, Moraes, Dror, Shaw: "Parallel Random Numbers: As Easy as 1, 2, 3", SC 2011;
 * vectors from its reference implementation, Random123). The key is the seed; the counter names the draw:
 *
 *   word 0  which draw: the process's k-th, or the packet's number from its process to its receiver
 *   word 1  purpose, and for the network also direction, hops made and copy
 *   word 2, 3 the owner: 64 bits of SHA-256 of the process's or the link's name. A link's hash is mixed with the hashes
 *   of the packet's sender and receiver
 *
 * A draw that is keyed by several things in a row (client, request, attempt, leg) has them mixed into words 2 and 3
 * (`mixDrawWords`).
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';

/** 64 bits of a key or counter, as two unsigned 32-bit words. */
export type DrawWords = readonly [number, number];

/**
 * What a random draw is for. The value goes into the random generator's counter, so that draws for different purposes
 * are independent.
 */
export const Purpose = {
  reordering: 0,
  process: 1,
  loss: 2,
  lossPlace: 3,
  jitter: 4,
  duplication: 5,
  path: 6,
  named: 7,
} as const;

/**
 * High 32 bits of the product of two unsigned 32-bit integers. Arguments and result are signed integers, which engines
 * keep in registers.
 */
function multiplyHigh(a: number, b: number): number {
  const aHigh = a >>> 16;
  const aLow = a & 0xffff;
  const bHigh = b >>> 16;
  const bLow = b & 0xffff;
  const middle = (Math.imul(aHigh, bLow) + (Math.imul(aLow, bLow) >>> 16)) | 0;
  const middle2 = (Math.imul(aLow, bHigh) + (middle & 0xffff)) | 0;
  return (Math.imul(aHigh, bHigh) + (middle >>> 16) + (middle2 >>> 16)) | 0;
}

const block = new Uint32Array(4);

/**
 * Philox4x32-10: ten rounds over a 128-bit counter under a 64-bit key.
 * @returns four words, which the next call overwrites
 */
export function philox(key: DrawWords, word0: number, word1: number, whose: DrawWords): Readonly<Uint32Array> {
  let key0 = key[0] | 0;
  let key1 = key[1] | 0;
  let c0 = word0 | 0;
  let c1 = word1 | 0;
  let c2 = whose[0] | 0;
  let c3 = whose[1] | 0;
  for (let round = 0; round < 10; round++) {
    const high0 = multiplyHigh(0xd2511f53 | 0, c0);
    const low0 = Math.imul(0xd2511f53, c0);
    c0 = multiplyHigh(0xcd9e8d57 | 0, c2) ^ c1 ^ key0;
    c1 = Math.imul(0xcd9e8d57, c2);
    c2 = high0 ^ c3 ^ key1;
    c3 = low0;
    key0 = (key0 + 0x9e3779b9) | 0;
    key1 = (key1 + 0xbb67ae85) | 0;
  }
  block[0] = c0;
  block[1] = c1;
  block[2] = c2;
  block[3] = c3;
  return block;
}

/** The run's seed as the random generator's key: the seed's low and high 32 bits. */
export function seedKey(seed: number): DrawWords {
  return numberWords(seed);
}

/** The first 64 bits of a name's SHA-256. */
export function nameWords(name: string): DrawWords {
  const digest = sha256(utf8ToBytes(name));
  const view = new DataView(digest.buffer, digest.byteOffset);
  return [view.getUint32(0), view.getUint32(4)];
}

/** A fraction in [0, 1) of 53 random bits. */
export function drawFraction(key: DrawWords, whose: DrawWords, which: number, purpose: number): number {
  const words = philox(key, which, purpose, whose);
  return ((words[0]! >>> 5) * 0x4000000 + (words[1]! >>> 6)) / 0x20000000000000;
}

/** A whole number in [0, below), below at most 2^48. */
export function drawBelow(key: DrawWords, whose: DrawWords, which: number, purpose: number, below: number): number {
  return Math.floor(drawFraction(key, whose, which, purpose) * below);
}

/**
 * Mixes the 64-bit hash `follows` into `whose`, in place, using the random generator with `key`. Swapping the two gives
 * a different result.
 */
export function mixDrawWords(key: DrawWords, whose: [number, number], follows: DrawWords): void {
  const next = philox(key, follows[0], follows[1], whose);
  whose[0] = next[0]!;
  whose[1] = next[1]!;
}

/** Splits an integer of up to 53 bits into its low and high 32-bit words. */
export function numberWords(number: number): DrawWords {
  return [number >>> 0, Math.floor(number / 0x100000000) >>> 0];
}
