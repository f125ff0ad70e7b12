/**
 * A copy with one item more. For handlers that run at every message: `concat` and spreading are much slower in Node 20.
 */
export function appended<Item>(items: readonly Item[], item: Item): Item[] {
  return items.toSpliced(items.length, 0, item);
}
