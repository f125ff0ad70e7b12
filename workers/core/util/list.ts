/** A copy of the list with `item` appended, for hot paths: `concat` and spreading are much slower in Node 20. */
export function appended<Item>(items: readonly Item[], item: Item): Item[] {
  return items.toSpliced(items.length, 0, item);
}
