/** Turns a composite key (numbers, node ids and names of purposes) into the counter words of a random draw. */
import type { DrawKey } from '../model/protocol.ts';
import { mixDrawWords, nameWords, numberWords, type DrawWords } from './draws.ts';
import type { Packet, World } from './world.ts';

/** Cached hashes of the labels in draw keys. There are few labels. */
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

/** Hashes each part of the key `of` into the 64-bit hash `whose`. */
export function drawWords(world: World, key: DrawWords, whose: DrawWords, of: DrawKey): DrawWords {
  let words = whose;
  for (const part of of) {
    words = mixDrawWords(key, words, partWords(world, part));
  }
  return words;
}

/** The all-zero initial hash of a packet's key: `packetKeyOf` mixes in the link, the sender and the receiver. */
const NOBODY: DrawWords = [0, 0];

/**
 * The number that keys a packet's draws. Computed only for links with random behaviour, which most links
 * lack.
 */
export function packetNumber(world: World, key: DrawWords, packet: Packet): number {
  if (packet.number !== null) return packet.number;
  const identity = world.processes[packet.sender]!.entry.protocol.identity!(packet.message)!;
  return drawWords(world, key, NOBODY, identity)[0];
}
