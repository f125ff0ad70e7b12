import type { GeographicPosition } from '../../../workers/core/model/topology.ts';
import type { Point } from './geometry.ts';

/** The sheet that maps are fitted to (layout units). */
export const MAP_WIDTH = 1000;
export const MAP_HEIGHT = 640;

/**
 * The middle of the smallest arc of longitude that holds all positions, and its width: a network across the Pacific is
 * not drawn around the whole world.
 */
export function longitudes(positions: readonly GeographicPosition[]): {
  readonly middle: number;
  readonly span: number;
} {
  const sorted = positions.map((position) => position.longitude).toSorted((a, b) => a - b);
  let widest = -Infinity;
  let start = 0;
  sorted.forEach((longitude, at) => {
    const next = at + 1 < sorted.length ? (sorted[at + 1] ?? 0) : (sorted[0] ?? 0) + 360;
    if (next - longitude > widest) {
      widest = next - longitude;
      start = next;
    }
  });
  const span = 360 - widest;
  return { middle: ((start + span / 2 + 540) % 360) - 180, span };
}

/** A map projection. */
export type Flattening =
  | { readonly kind: 'equal-earth' | 'mercator'; readonly middle: number }
  /** Albers' conic projection, with two standard parallels. */
  | {
      readonly kind: 'cone';
      readonly middle: number;
      readonly latitude: number;
      readonly parallels: readonly [south: number, north: number];
    };

/** Chooses the projection that suits the region of these positions (degrees). */
export function flatteningFor(positions: readonly GeographicPosition[]): Flattening {
  const { middle, span } = longitudes(positions);
  if (span > 140) return { kind: 'equal-earth', middle };
  const latitudes = positions.map((position) => position.latitude);
  const [south, north] = [Math.min(...latitudes), Math.max(...latitudes)];
  const latitude = (south + north) / 2;
  // A cone tangent near the equator is nearly a cylinder, and Mercator gives the familiar shapes there.
  if (Math.abs(latitude) < 12) return { kind: 'mercator', middle };
  const third = Math.max((north - south) / 3, 1);
  return { kind: 'cone', middle, latitude, parallels: [latitude - third, latitude + third] };
}

const RADIANS = Math.PI / 180;

/**
 * Projects geographic positions onto a map that is fitted to the sheet. The land is drawn by D3 (land.ts), which loads
 * after the first picture; a test checks that the two projections agree.
 */
export function mapFor(positions: readonly GeographicPosition[]): (position: GeographicPosition) => Point {
  const flattening = flatteningFor(positions);
  const flatten = formulaOf(flattening);
  const flat = ({ longitude, latitude }: GeographicPosition): Point =>
    flatten((((longitude - flattening.middle + 900) % 360) - 180) * RADIANS, latitude * RADIANS);
  const points = positions.map(flat);
  const [left, right] = [Math.min(...points.map(({ x }) => x)), Math.max(...points.map(({ x }) => x))];
  const [bottom, top] = [Math.min(...points.map(({ y }) => y)), Math.max(...points.map(({ y }) => y))];
  const scale = Math.min(MAP_WIDTH / (right - left), MAP_HEIGHT / (top - bottom));
  return (position) => {
    const { x, y } = flat(position);
    return {
      x: MAP_WIDTH / 2 + (x - (left + right) / 2) * scale,
      y: MAP_HEIGHT / 2 - (y - (bottom + top) / 2) * scale,
    };
  };
}

/** From longitude, counted from the middle, and latitude (radians) to the plane, north up. */
function formulaOf(flattening: Flattening): (longitude: number, latitude: number) => Point {
  switch (flattening.kind) {
    case 'mercator':
      return (x, latitude) => ({ x, y: Math.log(Math.tan(Math.PI / 4 + latitude / 2)) });
    case 'equal-earth':
      return equalEarth;
    case 'cone': {
      const [south, north] = flattening.parallels;
      const n = (Math.sin(south * RADIANS) + Math.sin(north * RADIANS)) / 2;
      const c = Math.cos(south * RADIANS) ** 2 + 2 * n * Math.sin(south * RADIANS);
      return (longitude, latitude) => {
        const radius = Math.sqrt(c - 2 * n * Math.sin(latitude)) / n;
        return { x: radius * Math.sin(n * longitude), y: -radius * Math.cos(n * longitude) };
      };
    }
  }
}

/** The Equal Earth projection: a polynomial, and below its derivative. */
function equalEarth(longitude: number, latitude: number): Point {
  const [a1, a2, a3, a4] = [1.340264, -0.081106, 0.000893, 0.003796] as const;
  const m = Math.sqrt(3) / 2;
  const t = Math.asin(m * Math.sin(latitude));
  return {
    x: (longitude * Math.cos(t)) / (m * (a1 + 3 * a2 * t ** 2 + 7 * a3 * t ** 6 + 9 * a4 * t ** 8)),
    y: a1 * t + a2 * t ** 3 + a3 * t ** 7 + a4 * t ** 9,
  };
}
