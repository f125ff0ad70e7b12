/** A copy of the list with `item` appended, for hot paths: `concat` and spreading are much slower in Node 20. */
export function appended<Item>(items: readonly Item[], item: Item): Item[] {
  return items.toSpliced(items.length, 0, item);
}

export function grouped<Value, Key>(
  values: readonly Value[],
  keyOf: (value: Value) => Key,
): ReadonlyMap<Key, readonly Value[]> {
  const groups = new Map<Key, Value[]>();
  for (const value of values) {
    const key = keyOf(value);
    if (!groups.get(key)?.push(value)) groups.set(key, [value]);
  }
  return groups;
}

/** The first of the items with the greatest measure. */
export function maxBy<Item>(items: readonly Item[], measure: (item: Item) => number): Item | undefined {
  return items.length === 0 ? undefined : items.reduce((most, item) => (measure(item) > measure(most) ? item : most));
}

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
