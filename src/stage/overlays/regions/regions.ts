import { select } from 'd3-selection';
import { measureLine } from '../../labels/forms.ts';
import { labelIdOf } from '../../paint/node-labels.ts';
import type { LabelMap } from '../../labels/place.ts';
import { drawTexts, type TextLabel } from '../../paint/placer.ts';
import type { DrawnLayer } from '../../paint/lazy-layer.ts';
import { findAreas, placesOfName } from './areas.ts';
import './regions.css';

/** Draws the regions under the links, and their names over them. */
export function mountRegions(svg: SVGSVGElement): DrawnLayer {
  const areas = select(svg).insert('g', 'g').attr('aria-hidden', 'true');
  const names = select(svg).append('g').attr('aria-hidden', 'true');
  let drawn: LabelMap | undefined;
  return {
    draw({ nodes }, _frame, stage) {
      const members = nodes.map(({ spec: { id, region }, box }) => ({ id, region, box }));
      const areasIn = (placement: LabelMap) => findAreas(members, stage, (id) => placement.get(labelIdOf(id))?.box);
      const labels = [...new Set(members.flatMap(({ region }) => region ?? []))].map((text): TextLabel => {
        const size = measureLine(text, 12, true);
        const places = (earlier: LabelMap) =>
          areasIn(earlier).flatMap((area) => (area.region === text ? placesOfName(area, size.halfWidth) : []));
        return { id: `region ${text}`, priority: 'area', forms: [{ ...size, places }], text };
      });
      const draw = (placement: LabelMap): void => {
        if (placement === drawn) return;
        drawn = placement;
        const outlines = areas.selectAll('path').data(areasIn(placement)).join('path');
        outlines.attr('class', 'regionarea').attr('d', ({ path }) => path);
        drawTexts(names, 'regionname halo', labels, placement);
      };
      return { labels, draw };
    },
  };
}
