/** Lays out the lifelines: nodes on the same side of a cut are adjacent, with room for a crack between the sides. */
import type { AddressedIntervention } from '../../../../workers/core/model/intervention.ts';
import type { LinkSpec, NodeId, NodeSpec } from '../../../../workers/core/model/topology.ts';
import { connectedComponents } from '../../../run/frames/connection.ts';
import { CutLinks } from '../../../run/frames/cut-links.ts';

export type LinkEnds = Pick<LinkSpec, 'id' | 'ends'>;

/** The lifelines in their order; `parted[i]`: at some time there is a crack between the i-th and the next. */
export type LaneOrder = {
  readonly nodes: readonly NodeId[];
  readonly parted: readonly boolean[];
  /** The region of each lifeline. */
  readonly regions?: readonly (string | undefined)[];
};

/**
 * Orders the lifelines by the sides of each cut in the branch, the first cut first; within a side by region, and then
 * in the network's order. The order depends only on the branch, so that lifelines never move during playback.
 */
export function orderLanes(
  specs: readonly Pick<NodeSpec, 'id' | 'region'>[],
  links: readonly LinkEnds[],
  interventions: readonly AddressedIntervention[],
): LaneOrder {
  const nodes = specs.map(({ id }) => id);
  const regions = [...new Set(specs.map(({ region }) => region))];
  const rank = (index: number): number => regions.indexOf(specs[index]!.region);
  const cuts = new CutLinks(links);
  const sides: (readonly number[])[] = [];
  for (const { do: action } of interventions) {
    if (!cuts.do(action)) continue;
    const parts = connectedComponents(
      nodes,
      links.filter(({ id }) => cuts.joins(id)),
    );
    if (parts.some((part) => part > 0)) sides.push(parts);
  }
  const compare = (a: number, b: number): number => {
    for (const parts of sides) if (parts[a] !== parts[b]) return parts[a]! - parts[b]!;
    return 0;
  };
  const order = nodes.map((_, index) => index).sort((a, b) => compare(a, b) || rank(a) - rank(b) || a - b);
  return {
    nodes: order.map((index) => nodes[index]!),
    parted: order.slice(1).map((index, before) => compare(order[before]!, index) !== 0),
    ...(regions.some((region) => region !== undefined) && { regions: order.map((index) => specs[index]!.region) }),
  };
}

/** The width of a gap with a crack, relative to a gap without one. */
const PARTED = 1.45;

export type PlacedLanes = {
  /** Where each lifeline lies, in the order of the lanes (px). */
  readonly places: readonly number[];
  /** The distance from the first to the last lifeline (px). With many lifelines it exceeds the available room. */
  readonly extent: number;
};

/** Spreads lifelines over the room from `start` on, no closer than `closest` (px). */
export function placeLanes(
  { parted }: LaneOrder,
  count: number,
  start: number,
  room: number,
  closest: number,
): PlacedLanes {
  const units = parted.reduce((sum, wide) => sum + (wide ? PARTED : 1), 0);
  const gap = units === 0 ? 0 : Math.max(closest, room / units);
  const places: number[] = [];
  // A single lifeline is centred.
  let place = units === 0 ? start + room / 2 : start;
  for (let index = 0; index < count; index++) {
    places.push(place);
    place += gap * (parted[index] === true ? PARTED : 1);
  }
  return { places, extent: units * gap };
}
