import { select } from 'd3-selection';
import type { Box } from '../../layout/geometry.ts';
import type { Labels } from '../../paint/label-placer.ts';
import type { DrawnLayer } from '../../paint/lazy-layer.ts';
import { findAreas } from './areas.ts';
import './regions.css';

type Picture = { readonly labels: Labels | null; readonly controls: readonly Box[] };

/** Draws the regions under the links, and their names over them. */
export function mountRegions(svg: SVGSVGElement, picture: Picture): DrawnLayer {
  const areas = select(svg).insert('g', 'g').attr('aria-hidden', 'true');
  const names = select(svg).append('g').attr('aria-hidden', 'true');
  let drawn: readonly unknown[] = [];
  return {
    draw({ nodes }) {
      const { places, costs } = picture.labels!;
      const inputs = [places, picture.controls, ...nodes.map(({ box }) => box)];
      if (inputs.length === drawn.length && inputs.every((each, at) => each === drawn[at])) return;
      drawn = inputs;
      const members = nodes.map(({ spec: { id, region }, box }) => ({ id, region, box }));
      const found = findAreas(members, (id) => places.get(id)?.box, [
        ...costs.map(({ place }) => place),
        ...picture.controls,
      ]);
      areas
        .selectAll('path')
        .data(found)
        .join('path')
        .attr('class', 'regionarea')
        .attr('d', ({ path }) => path);
      names
        .selectAll('text')
        .data(found)
        .join('text')
        .attr('class', 'regionname halo')
        .attr('x', ({ name }) => name.x)
        .attr('y', ({ name }) => name.y)
        .text(({ region }) => region);
    },
  };
}
