import type { QueueEntry } from './world.ts';

/**
 * The event queue: a binary heap ordered by (time, sequence). Entries are immutable, so a snapshot copies only the
 * array and shares the entries.
 */
export class EventQueue {
  #heap: QueueEntry[];

  constructor(heap: QueueEntry[] = []) {
    this.#heap = heap;
  }

  get size(): number {
    return this.#heap.length;
  }

  peek(): QueueEntry | undefined {
    return this.#heap[0];
  }

  push(entry: QueueEntry): void {
    const heap = this.#heap;
    let at = heap.length;
    heap.push(entry);
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = heap[parent]!;
      if (before(above, entry)) break;
      heap[at] = above;
      at = parent;
    }
    heap[at] = entry;
  }

  pop(): QueueEntry | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (first === last || last === undefined) return first;
    this.#sink(0, last);
    return first;
  }

  /** Sifts `entry` down the heap, from the hole at index `at`. */
  #sink(at: number, entry: QueueEntry): void {
    const heap = this.#heap;
    const size = heap.length;
    for (;;) {
      let child = 2 * at + 1;
      if (child >= size) break;
      let below = heap[child]!;
      if (child + 1 < size && before(heap[child + 1]!, below)) below = heap[++child]!;
      if (before(entry, below)) break;
      heap[at] = below;
      at = child;
    }
    heap[at] = entry;
  }

  /**
   * Replaces each entry by the result of `change`, and removes the entries for which that is null. Takes linear time.
   * The order of entries is total, so the result does not depend on the heap's layout.
   */
  rewrite(change: (entry: QueueEntry) => QueueEntry | null): void {
    this.#heap = this.#heap.map(change).filter((entry) => entry !== null);
    for (let at = (this.#heap.length >> 1) - 1; at >= 0; at--) this.#sink(at, this.#heap[at]!);
  }

  /** Entries in no particular order. */
  entries(): readonly QueueEntry[] {
    return this.#heap;
  }

  copy(): EventQueue {
    return new EventQueue(this.#heap.slice());
  }
}

function before(a: QueueEntry, b: QueueEntry): boolean {
  return a.time < b.time || (a.time === b.time && a.sequence < b.sequence);
}
