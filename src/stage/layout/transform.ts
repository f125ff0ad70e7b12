import type { Point } from './geometry.ts';

/** Maps layout coordinates to stage px: scaled by `k`, then shifted by `x` and `y`. */
export type Transform = { readonly k: number; readonly x: number; readonly y: number };

export const identity: Transform = { k: 1, x: 0, y: 0 };

/** Converts layout coordinates to stage coordinates. */
export function project({ k, x, y }: Transform, place: Point): Point {
  return { x: place.x * k + x, y: place.y * k + y };
}

/** Converts stage coordinates to layout coordinates. */
export function unproject({ k, x, y }: Transform, point: Point): Point {
  return { x: (point.x - x) / k, y: (point.y - y) / k };
}

/** The transform of scale `k` that draws a place of the layout at a point of the stage. */
export function anchored(k: number, place: Point, point: Point): Transform {
  return { k, x: point.x - place.x * k, y: point.y - place.y * k };
}

/** The value of an SVG `transform` attribute. */
export function svgTransform({ k, x, y }: Transform): string {
  return `translate(${x},${y}) scale(${k})`;
}
