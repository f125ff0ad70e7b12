import type { NodeId } from '../../../core/model/topology.ts';

/** A message's sender, and its sequence number among that sender's messages on the topic. */
export type MessageId = { readonly origin: NodeId; readonly topic: string; readonly number: number };

/** The key made last. Only saves time: one event asks for the same number again and again. */
let last = { number: NaN, key: '' };

/** A number as the key of a table, padded so that keys sort like numbers. */
export function numberKey(number: number): string {
  if (last.number !== number) last = { number, key: String(number).padStart(12, '0') };
  return last.key;
}

/** A stream is what one sender sends on one topic. The length keeps `a` + `bc` apart from `ab` + `c`. */
export function streamKey(origin: NodeId, topic: string): string {
  return `${origin.length} ${origin} ${topic}`;
}

export function messageKey({ origin, topic, number }: MessageId): string {
  return `${numberKey(number)} ${streamKey(origin, topic)}`;
}

export function messageIdOf({ origin, topic, number }: MessageId): MessageId {
  return { origin, topic, number };
}

/** How a message is called: `3`, or `orders 3` where there are topics. */
export function labelOf({ topic, number }: MessageId): string {
  return topic === '' ? String(number) : `${topic} ${number}`;
}
