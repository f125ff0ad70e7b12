/**
 * Moves overlapping labels apart by as little as possible, keeping their order.
 * @returns the new positions
 */
export function apart(places: readonly number[], distance: number, end: number): readonly number[] {
  const order = places.map((_place, index) => index).sort((a, b) => places[a]! - places[b]!);
  const moved = [...places];
  order.forEach((index, rank) => {
    const before = order[rank - 1];
    if (before !== undefined) moved[index] = Math.max(moved[index]!, moved[before]! + distance);
  });
  // Pull back labels that were pushed beyond the end, and with them the labels before.
  let limit = end;
  for (const index of order.toReversed()) {
    const place = Math.min(moved[index]!, limit);
    moved[index] = place;
    limit = place - distance;
  }
  return moved;
}
