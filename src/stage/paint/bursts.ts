import type { LinkId, LinkSpec, NodeId } from '../../../workers/core/model/topology.ts';
import { angleAt, type Curve } from '../layout/geometry.ts';

/** The rows of a burst: on the link first, then to both sides. */
const ROWS = [0, -1, 1, -2, 2];

/** How far a glyph is moved against its direction of travel, and to its right (px). */
export type Shift = { readonly back: number; readonly aside: number };

/**
 * Packets that are sent back to back on a fast link would lie on each other, so they are drawn as a block. Call the
 * result for each packet in the order of sending, with the distance that the packet has travelled (px).
 * @param pitch the room of one glyph (px)
 */
export function burstSpreader(pitch: number): (from: NodeId, travelled: number) => Shift {
  /** For each sender and row, how far the next glyph may be without touching the one before. */
  const limits = new Map<NodeId, number[]>();
  return (from, travelled) => {
    const rows = limits.get(from) ?? ROWS.map(() => Infinity);
    limits.set(from, rows);
    const place = Math.min(travelled, Math.max(...rows));
    const row = rows.findIndex((limit) => limit >= place);
    rows[row] = place - pitch;
    return { back: travelled - Math.max(0, place), aside: ROWS[row]! * pitch };
  };
}

type Drawn = { readonly spec: Pick<LinkSpec, 'id' | 'ends'>; readonly curve: Curve };

/** The side of a link, seen from a node, that faces away from the node's nearest other link: 1 is the right. */
export function freerSide(links: readonly Drawn[], id: LinkId, from: NodeId): 1 | -1 {
  const heading = ({ spec, curve }: Drawn): number =>
    spec.ends[0] === from ? angleAt(curve, 0) : angleAt(curve, 1) + Math.PI;
  const own = heading(links.find(({ spec }) => spec.id === id)!);
  const [nearest] = links
    .filter(({ spec }) => spec.id !== id && spec.ends.includes(from))
    .map((other) => heading(other) - own)
    .toSorted((a, b) => Math.cos(b) - Math.cos(a));
  return nearest !== undefined && Math.cos(nearest) > 0 && Math.sin(nearest) > 0 ? -1 : 1;
}
