/** A queue as such: messages in their places. The first key of `ready` is the head. */
import { emptyTable, tableForEach, tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import type { Item, Queue } from './state.ts';

export function emptyQueue(name: string): Queue {
  return { name, places: 0, ready: emptyTable(), held: emptyTable(), consumers: [] };
}

const WIDTH = 1_000_000_000_000;

/** Higher priorities come first, and among equals who came first. */
function placeOf(priority: number, number: number): string {
  return `${String(255 - priority).padStart(3, '0')}${String(WIDTH + number).slice(1)}`;
}

/** @param maxPriority priorities above count as this one; 0: the queue knows none */
export function put(queue: Queue, item: Item, maxPriority: number): Queue {
  const places = queue.places + 1;
  return {
    ...queue,
    places,
    ready: tableSet(queue.ready, placeOf(Math.min(item.priority ?? 0, maxPriority), places), item),
  };
}

export function headOf({ ready: { chunks } }: Queue): { readonly place: string; readonly item: Item } | null {
  const [first] = chunks;
  return first ? { place: first.keys[0]!, item: first.values[0]! } : null;
}

/** The head leaves; nobody has to acknowledge it. */
export function dropHead(queue: Queue, place: string): Queue {
  return { ...queue, ready: tableRemove(queue.ready, place) };
}

/** The head goes to a consumer, and its place is kept. */
export function handOut(queue: Queue, place: string, item: Item): Queue {
  return {
    ...queue,
    ready: tableRemove(queue.ready, place),
    held: tableSet(queue.held, place, { ...item, attempts: item.attempts + 1 }),
  };
}

/** An item that was handed out is over. */
export function forget(queue: Queue, place: string): Queue {
  return { ...queue, held: tableRemove(queue.held, place) };
}

/** An item that was handed out goes back to the place that it had. */
export function giveBack(queue: Queue, place: string): Queue {
  const item = tableGet(queue.held, place);
  return item
    ? {
        ...queue,
        held: tableRemove(queue.held, place),
        ready: tableSet(queue.ready, place, { ...item, redelivered: true }),
      }
    : queue;
}

/**
 * What is left of a durable queue after a restart: whoever had a message then, it is delivered again, and counts as
 * redelivered.
 */
export function recovered(queue: Queue): Queue {
  let { ready } = emptyQueue(queue.name);
  const take = (item: Item, place: string): void => {
    if (item.persistent) ready = tableSet(ready, place, { ...item, redelivered: true });
  };
  tableForEach(queue.ready, take);
  tableForEach(queue.held, take);
  return { ...emptyQueue(queue.name), places: queue.places, ready };
}
