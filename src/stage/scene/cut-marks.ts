/** Where the mark of a single cut stands, so that nothing hides it. */
import { gapTo, type Body } from '../labels/place.ts';
import { crackScale, labelsAll } from '../layout/detail.ts';
import { angleAt, pointAt, rotate, type Box, type Curve } from '../layout/geometry.ts';
import type { LinkMark, Scene } from './scene.ts';

/** The radius of the badge that stands for a crack without room (px). */
export const BADGE = 7;
const FRACTIONS = Array.from({ length: 39 }, (_, at) => (at + 1) / 40);
/** A crack of full size is covered by squares of this half side, at these distances from its link (px). */
const CRACK = { half: 8, offsets: [-24, -8, 8, 24] };

type Cut = { readonly link: LinkMark; readonly at: number; readonly oneWay: number | null };
export type CutMark = Cut & { readonly isBadge: boolean; readonly area: readonly Box[] };

const badgeAt = (curve: Curve, at: number): Box => ({ ...pointAt(curve, at), halfWidth: BADGE, halfHeight: BADGE });
const isClear = (box: Box, bodies: readonly Body[]): boolean => bodies.every((body) => gapTo(box, body) >= 0);

/** The fraction of a link near `at` where a badge is clear of all nodes, or is covered the least. */
export function findOpenPlace(curve: Curve, at: number, nodes: readonly Body[]): number {
  const clearanceAt = (fraction: number): number =>
    Math.min(0, ...nodes.map((node) => gapTo(badgeAt(curve, fraction), node)));
  if (clearanceAt(at) === 0) return at;
  const scores = FRACTIONS.map((fraction) => clearanceAt(fraction) - Math.abs(fraction - at));
  return FRACTIONS[scores.indexOf(Math.max(...scores))]!;
}

/** Marks each cut with a crack, or with a small badge if a crack would touch something. None in a large network. */
export function placeCutMarks(cuts: readonly Cut[], scene: Scene, controls: readonly Box[] = []): CutMark[] {
  if (!labelsAll(scene.detail)) return [];
  const scale = crackScale(scene.detail);
  const bodies: Body[] = [...scene.nodes, ...controls.map((box) => ({ box, round: false }))];
  return cuts.map((cut) => {
    const { curve } = cut.link;
    const middle = pointAt(curve, cut.at);
    const crack = CRACK.offsets.map((offset): Box => {
      const { x, y } = rotate({ x: 0, y: offset * scale }, angleAt(curve, cut.at));
      return { x: middle.x + x, y: middle.y + y, halfWidth: CRACK.half * scale, halfHeight: CRACK.half * scale };
    });
    // The arrow of a one-way cut lies along the link.
    if (cut.oneWay !== null) crack.push({ ...middle, halfWidth: 24 * scale, halfHeight: 24 * scale });
    const isBadge = !crack.every((box) => isClear(box, bodies));
    const at = isBadge ? findOpenPlace(curve, cut.at, bodies) : cut.at;
    const area = isBadge ? [badgeAt(curve, at)] : crack;
    bodies.push(...area.map((box) => ({ box, round: false })));
    return { ...cut, at, isBadge, area };
  });
}
