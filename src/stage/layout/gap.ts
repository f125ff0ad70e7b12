import { centroid, distance, mean, type Point } from './geometry.ts';
import { neighboursOf } from './neighbours.ts';
import type { LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import type { NodeKind } from '../../../workers/core/model/presentation/appearance.ts';

const DIRECTIONS = 24;

/** The place with the most room on a circle through a new node's neighbours, of at least the radius `least`. */
function findGap(
  neighbours: readonly Point[],
  taken: readonly Point[],
  middles: readonly Point[],
  least: number,
): Point {
  const centre = centroid(neighbours);
  const radius = Math.max(least, mean(neighbours.map((point) => distance(point, centre))));
  const places = Array.from({ length: DIRECTIONS }, (_item, at) => {
    const angle = (2 * Math.PI * at) / DIRECTIONS;
    return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) };
  });
  const clearance = (place: Point, others: readonly Point[]) => Math.min(...others.map((at) => distance(place, at)));
  // Two nodes need the room of two radii, and a node beside a link's middle that of one.
  const rooms = places.map((place) => Math.min(clearance(place, taken) / 2, clearance(place, middles)));
  return places[rooms.indexOf(Math.max(...rooms))]!;
}

/** Places each new node below the others of its lane, or else clear of nodes and links. Adds to `placed`. */
export function placeInGaps(
  links: readonly LinkSpec[],
  placed: Map<NodeId, Point>,
  kinds: ReadonlyMap<NodeId, NodeKind>,
  step: number,
): void {
  const placesOf = (ids: readonly NodeId[]): Point[] => ids.flatMap((id) => placed.get(id) ?? []);
  for (const [id, neighbours] of neighboursOf(links)) {
    if (placed.has(id) || placesOf(neighbours).length === 0) continue;
    const lane = [...kinds].flatMap(([other, kind]) =>
      kind === kinds.get(id) && kind.column !== undefined ? other : [],
    );
    const [lowest] = placesOf(lane).sort((a, b) => b.y - a.y);
    const middles = links
      .map(({ ends }) => placesOf(ends))
      .flatMap(([a, b]) => (a && b ? { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 } : []));
    placed.set(
      id,
      lowest ? { x: lowest.x, y: lowest.y + step } : findGap(placesOf(neighbours), [...placed.values()], middles, step),
    );
  }
}
