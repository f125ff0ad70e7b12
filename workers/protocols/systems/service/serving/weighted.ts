/** Lays the items' weights end to end, and finds the item at `point`. Rounding can put that just beyond the last one. */
export function pickByWeight<Item>(items: readonly Item[], weightOf: (item: Item) => number, point: number): Item {
  let left = point;
  for (const item of items) {
    left -= weightOf(item);
    if (left < 0) return item;
  }
  return items.at(-1)!;
}
