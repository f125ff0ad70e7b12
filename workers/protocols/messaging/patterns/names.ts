import type { NodeId } from '../../../core/model/topology.ts';
import type { Name } from './state.ts';

/** Numbers as keys of a table: in their order. */
export function keyOf(number: number): string {
  return String(number).padStart(12, '0');
}

/** A stream is what one sender sends on one topic. The length keeps `a` + `bc` apart from `ab` + `c`. */
export function streamKey(origin: NodeId, topic: string): string {
  return `${origin.length} ${origin} ${topic}`;
}

export function nameKey({ origin, topic, number }: Name): string {
  return `${keyOf(number)} ${streamKey(origin, topic)}`;
}

export function nameOf({ origin, topic, number }: Name): Name {
  return { origin, topic, number };
}

/** How a message is called: `3`, or `orders 3` where there are topics. */
export function labelOf({ topic, number }: Name): string {
  return topic === '' ? String(number) : `${topic} ${number}`;
}
