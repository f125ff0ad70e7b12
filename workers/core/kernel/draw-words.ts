/**
 * Hashes the key of a random draw, a list of numbers, node ids and labels, into 64 bits of the random generator's
 * counter.
 */
import type { DrawKey } from '../model/protocol.ts';
import { mixDrawWords, nameWords, numberWords, type DrawWords } from './draws.ts';
import type { Packet, World } from './world.ts';

/**
 * Cached hashes of the string labels in random-draw keys, such as 'pick'. There are few labels, so the cache stays
 * small.
 */
const purposes = new Map<string, DrawWords>();

function purposeWords(name: string): DrawWords {
  const known = purposes.get(name);
  if (known) return known;
  const words = nameWords(name);
  purposes.set(name, words);
  return words;
}

function partWords({ nodes, nodeIndices }: World, part: number | string): DrawWords {
  if (typeof part === 'number') return numberWords(part);
  const node = nodeIndices.get(part);
  return node === undefined ? purposeWords(part) : nodes[node]!.words;
}

/**
 * Computes the 64-bit hash that identifies a random draw. Starts from `whose`, the hash of the process or link that
 * draws, and mixes in each element of `of`.
 */
export function drawWords(world: World, key: DrawWords, whose: DrawWords, of: DrawKey): DrawWords {
  const words: [number, number] = [whose[0], whose[1]];
  for (const part of of) mixDrawWords(key, words, partWords(world, part));
  return words;
}

/**
 * The starting value for hashing a message's identity (`Protocol.identity`). It is zero, rather than the hash of a link
 * or process, because `packetKeyOf` mixes in the link, the sender and the receiver separately.
 */
const NOBODY: DrawWords = [0, 0];

/**
 * The number that identifies a packet in random draws: its sequence number, or else a hash of the message's identity.
 * Computed only on links with random behaviour, such as loss or jitter.
 */
export function packetNumber(world: World, key: DrawWords, packet: Packet): number {
  if (packet.number !== null) return packet.number;
  const identity = world.processes[packet.sender]!.entry.protocol.identity!(packet.message)!;
  return drawWords(world, key, NOBODY, identity)[0];
}
