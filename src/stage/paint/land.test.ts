import { expect, test } from 'vitest';
import type { GeographicPosition } from '../../../workers/core/model/topology.ts';
import { flatteningFor, mapFor, type Flattening } from '../layout/geographic.ts';
import { projectionFor } from './land.ts';

const at = (longitude: number, latitude: number): GeographicPosition => ({ longitude, latitude });

const parts: readonly (readonly [string, Flattening['kind'], readonly GeographicPosition[]])[] = [
  ['North America', 'cone', [at(-122.3, 47.6), at(-74, 40.7), at(-95.4, 29.8)]],
  ['Australia', 'cone', [at(115.9, -31.9), at(151.2, -33.9), at(130.8, -12.5)]],
  ['both shores of the Pacific', 'cone', [at(174.8, -36.8), at(-149.6, -17.5), at(-172, -13.8)]],
  ['the equator', 'mercator', [at(103.8, 1.3), at(106.8, -6.2), at(101.7, 3.1)]],
  ['the whole world', 'equal-earth', [at(-122.4, 37.8), at(13.4, 52.5), at(139.7, 35.7), at(18.4, -33.9)]],
];

test.each(parts)('nodes stand on the land where D3 draws it: %s', (_, kind, places) => {
  expect(flatteningFor(places).kind).toBe(kind);
  const [map, projection] = [mapFor(places), projectionFor(places)];
  for (const place of places) {
    const [x, y] = projection([place.longitude, place.latitude]) ?? [];
    expect(map(place).x).toBeCloseTo(x ?? NaN, 6);
    expect(map(place).y).toBeCloseTo(y ?? NaN, 6);
  }
});
