/**
 * MurmurHash2 with the seed by which Kafka's clients choose the partition of a key (Austin Appleby; `Utils.murmur2` of
 * Kafka).
 */
import { encodeUtf8 } from '../../../../wire/kinds/utf8.ts';

const SEED = 0x9747b28c | 0;
const MULTIPLIER = 0x5bd1e995;

/** Returns a signed 32-bit integer. */
export function murmur2(text: string): number {
  const bytes = encodeUtf8(text);
  const whole = bytes.length & ~3;
  let hash = SEED ^ bytes.length;
  for (let at = 0; at < whole; at += 4) {
    let part = Math.imul(
      bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24),
      MULTIPLIER,
    );
    part = Math.imul(part ^ (part >>> 24), MULTIPLIER);
    hash = Math.imul(hash, MULTIPLIER) ^ part;
  }
  const rest = bytes.length - whole;
  if (rest >= 3) hash ^= bytes[whole + 2]! << 16;
  if (rest >= 2) hash ^= bytes[whole + 1]! << 8;
  if (rest >= 1) hash = Math.imul(hash ^ bytes[whole]!, MULTIPLIER);
  hash = Math.imul(hash ^ (hash >>> 13), MULTIPLIER);
  return hash ^ (hash >>> 15);
}

/** The hash of a key, made positive. */
export function hashOfKey(key: string): number {
  return murmur2(key) & 0x7fffffff;
}

/** The partition number for a key. */
export function partitionOfKey(key: string, partitions: number): number {
  return hashOfKey(key) % partitions;
}

/** Java's `String.hashCode`, made positive, picks a group's partition of `__consumer_offsets`. */
export function partitionOfGroup(group: string, partitions: number): number {
  let hash = 0;
  for (let at = 0; at < group.length; at++) hash = (Math.imul(hash, 31) + group.charCodeAt(at)) | 0;
  return (hash & 0x7fffffff) % partitions;
}
