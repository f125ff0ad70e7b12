/** Where the cards of a drawn system stand. */
import type { DrawingPosition } from '../../core/model/topology.ts';

/** The distances at which two cards have room for an arrow between them (px). */
const PITCH = { x: 200, y: 110 };

/** Scales the coordinates along one axis. An empty stretch shrinks to one pitch, so that the cards stay legible. */
function scaleAxis(coordinates: readonly number[], scale: number, pitch: number): readonly number[] {
  const sorted = coordinates.toSorted((a, b) => a - b);
  const scaled = new Map<number, number>();
  let sum = 0;
  for (const [at, coordinate] of sorted.entries()) {
    sum += Math.min(pitch, scale * (coordinate - (sorted[at - 1] ?? coordinate)));
    scaled.set(coordinate, 10 * Math.round(sum / 10));
  }
  return coordinates.map((coordinate) => scaled.get(coordinate)!);
}

/** Cards have one size whatever the boxes had, so the drawing is scaled until most neighbours are a pitch apart. */
export function scaleForCards(centres: readonly DrawingPosition[]): readonly (readonly [number, number])[] {
  const gaps = centres
    .map((one) => {
      const distances = centres.map(({ x, y }) =>
        Math.max(Math.abs(x - one.x) / PITCH.x, Math.abs(y - one.y) / PITCH.y),
      );
      return Math.min(...distances.filter((distance) => distance > 0));
    })
    .sort((a, b) => a - b);
  const scale = 1 / Math.min(10, Math.max(0.25, gaps[Math.floor(gaps.length / 3)] ?? 1));
  const [xs, ys] = (['x', 'y'] as const).map((axis) =>
    scaleAxis(
      centres.map((centre) => centre[axis]),
      scale,
      PITCH[axis],
    ),
  );
  return xs!.map((x, at) => [x, ys![at]!]);
}
