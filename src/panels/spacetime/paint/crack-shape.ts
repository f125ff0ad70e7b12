/** The shape of a crack along the axis, which scrolls with the diagram. Pure. */

export type Corner = readonly [along: number, across: number];

export type CrackShape = {
  /** The outline, closed. */
  readonly outline: readonly Corner[];
  /** The side that casts a shadow, and the dotted line in the middle. */
  readonly edge: readonly Corner[];
  readonly line: readonly Corner[];
};

/** Half the width of a crack, and the length of each of its segments (px). */
const HALF = 4.2;
const STRIDE = 104;

/** The offset of the crack's centre line at each corner (px). */
const WANDER = [0, 1.5, -1, 1, -1.5, 0.8, -1, 1.2, -0.6] as const;

function wander(corner: number): number {
  return WANDER[((corner % WANDER.length) + WANDER.length) % WANDER.length]!;
}

/**
 * A crack centred on `across`, from `start` to `end` (px along). It tapers to a point at the cut and at the repair; an
 * end that is out of view runs straight off the edge.
 * @param origin the axis's origin (px), to which the corners are anchored. @param view the visible range.
 */
export function crackShape(
  start: number,
  end: number,
  across: number,
  origin: number,
  view: { readonly start: number; readonly end: number },
): CrackShape {
  const from = Math.max(start, view.start - STRIDE);
  const to = Math.min(end, view.end + STRIDE);
  const places = [from];
  for (let corner = Math.floor((from - origin) / STRIDE) + 1; origin + corner * STRIDE < to; corner++) {
    places.push(origin + corner * STRIDE);
  }
  places.push(to);
  const middles = places.map((place): Corner => [
    place,
    across + (place === start || place === end ? 0 : wander(Math.round((place - origin) / STRIDE))),
  ]);
  const half = (place: number): number => (place === start || place === end ? 0 : HALF);
  const edge = middles.map(([place, middle]): Corner => [place, middle - half(place)]);
  const other = middles.map(([place, middle]): Corner => [place, middle + half(place)]);
  return { outline: [...edge, ...other.toReversed()], edge, line: middles };
}
