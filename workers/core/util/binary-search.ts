/** Binary search in sorted lists. */

/**
 * The index of the first item, from `from` on, for which `isBefore` is false; the length of the list if there is none.
 * `isBefore` must be true for a prefix of the list and false for the rest.
 */
export function partitionPoint<Item>(items: ArrayLike<Item>, isBefore: (item: Item) => boolean, from = 0): number {
  let low = from;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The index of the last item for which `isBefore` is true, or −1. The list is ordered as for `partitionPoint`. */
export function lastIndexWhere<Item>(items: ArrayLike<Item>, isBefore: (item: Item) => boolean): number {
  return partitionPoint(items, isBefore) - 1;
}

/** The index of the last number that is at most `value` in an ascending list, or −1. */
export function lastAtMost(ascending: ArrayLike<number>, value: number): number {
  return lastIndexWhere(ascending, (item) => item <= value);
}
