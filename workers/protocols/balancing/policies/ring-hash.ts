import { partitionPoint } from '../../../core/util/binary-search.ts';
import { areMembers, membersOf, nobody, type Members } from './members.ts';
import { placeAfter, explainEach, type Candidate, type Choice, type Policy } from './policy.ts';
import { xxhash64 } from './xxhash64.ts';

/** The size of the ring, 2^52. A position is the upper 52 bits of a hash, so that it fits exactly into a `number`. */
export const RING_SIZE = 4_503_599_627_370_496;

/** A hash ring: its points in ascending order, and the server of each. */
type Ring = {
  readonly virtualNodes: number;
  readonly members: Members;
  readonly places: readonly number[];
  readonly owners: readonly number[];
};

type Point = { readonly place: number; readonly index: number };

export function ringPosition(text: string): number {
  const [high, low] = xxhash64(text);
  return high * 0x100000 + (low >>> 12);
}

function comesBefore(a: Point, b: Point): boolean {
  return a.place < b.place || (a.place === b.place && a.index < b.index);
}

/** A server's points on the ring: the hashes of `SERVER_0`, `SERVER_1` and so on, in proportion to its weight. */
function pointsOf({ index, server, weight }: Candidate, virtualNodes: number): Point[] {
  return Array.from({ length: Math.max(1, Math.round(virtualNodes * weight)) }, (_item, number) => ({
    place: ringPosition(`${server}_${number}`),
    index,
  }));
}

/**
 * The maximum number of points on a ring (Envoy's maximum_ring_size is 8 million). If the weights would need more, each
 * unit of weight gets fewer points.
 */
const POINTS_MAX = 200_000;

function pointsAUnit(candidates: readonly Candidate[], virtualNodes: number): number {
  let total = 0;
  for (const { weight } of candidates) total += weight;
  return Math.min(virtualNodes, POINTS_MAX / total);
}

/**
 * The ring of these servers. Servers of the last ring keep their points, so only those that join or leave are hashed.
 */
function ringOf(last: Ring, candidates: readonly Candidate[], virtualNodes: number): Ring {
  const weights = new Map(
    last.virtualNodes === virtualNodes
      ? last.members.indices.map((index, at) => [index, last.members.weights[at]])
      : [],
  );
  const kept = new Set(
    candidates.filter(({ index, weight }) => weights.get(index) === weight).map(({ index }) => index),
  );
  const fresh = candidates
    .filter(({ index }) => !kept.has(index))
    .flatMap((candidate) => pointsOf(candidate, virtualNodes));
  fresh.sort((a, b) => a.place - b.place || a.index - b.index);
  const places: number[] = [];
  const owners: number[] = [];
  const put = ({ place, index }: Point): void => {
    places.push(place);
    owners.push(index);
  };
  let next = 0;
  for (let at = 0; at < last.places.length; at++) {
    const point = { place: last.places[at]!, index: last.owners[at]! };
    if (!kept.has(point.index)) continue;
    while (next < fresh.length && comesBefore(fresh[next]!, point)) put(fresh[next++]!);
    put(point);
  }
  while (next < fresh.length) put(fresh[next++]!);
  return { virtualNodes, members: membersOf(candidates), places, owners };
}

/** The index of the first point at or after `place`, wrapping around at the end of the ring. */
function firstFrom(places: readonly number[], place: number): number {
  const first = partitionPoint(places, (each) => each < place);
  return first === places.length ? 0 : first;
}

function comparison(active: number, bound: number): string {
  return `${active} ${active < bound ? '<' : '≥'} ${bound}`;
}

/**
 * Each server's limit of active requests under bounded loads: `loadBound` × all requests, including this one, shared out
 * by weight, and at least 1 (HAProxy, chash_server_is_eligible).
 */
function boundsOf(candidates: readonly Candidate[], loadBound: number): readonly number[] {
  let requests = 1;
  let weights = 0;
  for (const { active, weight } of candidates) {
    requests += active;
    weights += weight;
  }
  const slots = Math.ceil(loadBound * requests);
  let before = 0;
  return candidates.map(({ weight }) => {
    const dealt = Math.floor((before * slots) / weights);
    before += weight;
    return Math.max(1, Math.floor((before * slots) / weights) - dealt);
  });
}

/**
 * Consistent hashing on a ring with virtual nodes: the key's server is the first one clockwise. With bounded loads
 * (Mirrokni, Thorup, Zadimoghaddam: "Consistent Hashing with Bounded Loads", 2018), a server at its limit is skipped.
 */
export const ringHash: Policy<Ring> = {
  id: 'ring-hash',
  source:
    'Envoy RING_HASH (ketama), HAProxy `hash-balance-factor`; Karger et al.: "Consistent Hashing and Random Trees", 1997',
  initial: () => ({ virtualNodes: 0, members: nobody, places: [], owners: [] }),
  pick(state, candidates, { key }, _draw, { virtualNodes: wanted, loadBound }): Choice<Ring> {
    const virtualNodes = pointsAUnit(candidates, wanted);
    const ring =
      state.virtualNodes === virtualNodes && areMembers(state.members, candidates)
        ? state
        : ringOf(state, candidates, virtualNodes);
    const place = ringPosition(key);
    const bounds = loadBound === 0 ? null : boundsOf(candidates, loadBound);
    const boundAt = (owner: number): number => bounds?.[placeAfter(candidates, owner - 1)] ?? Infinity;
    const isFull = (owner: number): boolean =>
      bounds !== null && candidates[placeAfter(candidates, owner - 1)]!.active >= boundAt(owner);
    let at = firstFrom(ring.places, place);
    for (let passed = 0; passed < ring.owners.length && isFull(ring.owners[at]!); passed++) {
      at = (at + 1) % ring.owners.length;
    }
    const each = bounds ? explainEach(candidates, ({ active, index }) => comparison(active, boundAt(index))) : [];
    return {
      server: ring.owners[at]!,
      state: ring,
      why: () => ({ steps: [`h(${key}) = ${place.toString(16)} → ${ring.places[at]!.toString(16)}`, ...each] }),
    };
  },
};
