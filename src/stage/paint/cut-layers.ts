/** The layers that draw cuts. This module loads with the first visible cut. */
import { select } from 'd3-selection';
import { cutOf } from '../../run/frames/connection.ts';
import type { Frame } from '../../run/state/types.ts';
import { withPlaces, type LayerLabels } from '../labels/place.ts';
import { linesThrough } from './placer.ts';
import { angleAt, pointAt, type Point } from '../layout/geometry.ts';
import type { Appearance } from '../scene/appearance.ts';
import type { CutGroup } from '../scene/cuts.ts';
import type { LinkMark, Scene } from '../scene/scene.ts';
import { splitter, type Splits } from '../scene/split.ts';
import { BADGE } from '../scene/cut-marks.ts';
import { turnedAt } from '../svg.ts';
import { mountCracks } from './cracks.ts';
import { drawPills, pillLabels } from './cut-pills.ts';
import { drawIslands, islandLabels } from './island-notes.ts';

export type Cuts = ReturnType<typeof mountCuts>;

/** Labels keep this far from the middle of a crack (px). */
const CLEARANCE = 10;
/** The paths of a badge: its circle, and in it a cross, or an arrow that ends at a bar. */
const CIRCLE = `M0 ${-BADGE}a${BADGE} ${BADGE} 0 1 0 .01 0z`;
const SIGNS = { both: 'M-3-3l6 6m0-6l-6 6', oneWay: 'M-4 0h5l-2-2m2 2l-2 2M3.5-3v6' };

/** Mounts the layers that draw cuts: their cracks, badges and labels, and the notes on the resulting partitions. */
export function mountCuts(links: SVGSVGElement, over: HTMLElement, heal: (group: CutGroup) => void) {
  const drawing = select(over).append('svg').attr('class', 'scene').attr('aria-hidden', 'true');
  // A label may lie on an intact link, so a line leads to its cut, below all nodes and words.
  const pointers = select(links).insert('path', '.linktexts').attr('class', 'cutpointer');
  const labelsOf = (splits: Splits, frame: Frame, scene: Scene, appearance: Appearance): LayerLabels => {
    const { selection } = appearance.attention;
    const gaps = findGaps(splits, appearance);
    const pills = pillLabels(splits, gaps, selection?.kind === 'link' ? selection.id : null, scene.detail !== 'full');
    const notes = islandLabels(appearance.islands, frame, scene);
    return {
      labels: [...pills, ...notes],
      lines: splits.list.flatMap(({ group, crack }) =>
        linesThrough(group.key, crack?.line ?? [], CLEARANCE, { divides: true }),
      ),
      taken: splits.marks.flatMap(({ area }) => area),
      draw(placement) {
        drawing
          .selectAll('.cutbadge')
          .data(splits.marks.filter(({ isBadge }) => isBadge))
          .join('path')
          .attr('class', 'cutbadge')
          .attr('d', ({ oneWay }) => CIRCLE + SIGNS[oneWay === null ? 'both' : 'oneWay'])
          .attr('transform', ({ link: { curve }, at, oneWay }) =>
            turnedAt(pointAt(curve, at), oneWay === null ? 0 : angleAt(curve, at) + oneWay * Math.PI),
          );
        const placed = withPlaces(pills, placement);
        const paths = placed.map(({ box, pointsAt }) => pointsAt && `M${box.x} ${box.y}L${pointsAt.x} ${pointsAt.y}`);
        pointers.attr('d', paths.join(''));
        drawPills(over, placed, heal);
        drawIslands(over, withPlaces(notes, placement));
      },
    };
  };
  return { find: splitter(), cracks: mountCracks(links), labelsOf };
}

/** The point at which each cut link is drawn as broken. */
function findGaps({ list, inSheet }: Splits, appearance: Appearance): ReadonlyMap<LinkMark, Point> {
  const gaps = new Map<LinkMark, Point>();
  for (const link of list.flatMap(({ links }) => links)) {
    const state = appearance.linkAt(link.spec.id)?.state;
    const cut = state && cutOf(state);
    if (cut) gaps.set(link, pointAt(link.curve, inSheet.get(link.spec.id) ?? cut.at));
  }
  return gaps;
}
