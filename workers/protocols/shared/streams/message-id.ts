import type { NodeId } from '../../../core/model/topology.ts';

/** A message's sender, and its sequence number among that sender's messages on the topic. */
export type MessageId = { readonly origin: NodeId; readonly topic: string; readonly number: number };

/** One event converts the same number many times. */
let cachedKey = { number: NaN, key: '' };

/** A number as the key of a table, padded so that keys sort like numbers. */
export function numberKey(number: number): string {
  if (cachedKey.number !== number) cachedKey = { number, key: String(number).padStart(12, '0') };
  return cachedKey.key;
}

/** A stream is one sender's messages on one topic. The length keeps `a` + `bc` apart from `ab` + `c`. */
export function streamKey(origin: NodeId, topic: string): string {
  return `${origin.length} ${origin} ${topic}`;
}

export function messageKey({ origin, topic, number }: MessageId): string {
  return `${numberKey(number)} ${streamKey(origin, topic)}`;
}

/** Joins a message's key to a name. With a space, those in the key would have to be escaped, which is slow. */
export const KEY_SEPARATOR = '\t';

export function messageIdOf({ origin, topic, number }: MessageId): MessageId {
  return { origin, topic, number };
}

/** A message's label: `3`, or `orders 3` if it has a topic. */
export function labelOf({ topic, number }: MessageId): string {
  return topic === '' ? String(number) : `${topic} ${number}`;
}

/** The reverse of `messageKey`. */
export function messageIdIn(key: string): MessageId {
  const [number, length, ...words] = key.split(' ');
  const names = words.join(' ');
  return { number: Number(number), origin: names.slice(0, Number(length)), topic: names.slice(Number(length) + 1) };
}
