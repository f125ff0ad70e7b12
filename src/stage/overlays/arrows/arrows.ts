/** The arrows that processes declare (`ProcessView.arrows`): bowed, so that they lie beside the links and not on them. */
import { select } from 'd3-selection';
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import type { Frame } from '../../../run/state/types.ts';
import { angleAt, bowedCurve, chords, distance, pathOf, rimPoint } from '../../layout/geometry.ts';
import type { StageLine } from '../../labels/place.ts';
import { labelsAll } from '../../layout/detail.ts';
import { linesThrough } from '../../paint/placer.ts';
import type { DrawnLayer } from '../../paint/lazy-layer.ts';
import type { NodeMark } from '../../scene/scene.ts';
import './arrows.css';
import { addPath } from '../../svg.ts';

/** `kind` is the index of the arrow's name in a frame, and chooses the line style. A band has no direction. */
export type Arrow = { readonly from: NodeId; readonly to: NodeId; readonly kind: number | 'band' };

/** The length of an arrow's head, and the farthest that an arrow bows (px). */
const HEAD = 10;
const BOW_MAX = 26;
/** Above this many arrows per node, only those of the acting, hovered, focused or selected node stand out. */
const CLEAR_MAX = 2;

/** Maps each arrow name to its kind. */
export function listArrowKinds({ nodes }: Pick<Frame, 'nodes'>): ReadonlyMap<string, Arrow['kind']> {
  const kinds = new Map<string, Arrow['kind']>();
  for (const { name, isUndirected } of nodes.flatMap(({ processes }) =>
    processes.flatMap(({ view }) => view.arrows ?? []),
  )) {
    if (!kinds.has(name)) kinds.set(name, isUndirected ? 'band' : kinds.size);
  }
  return kinds;
}

/** A frame's arrows, except those from crashed nodes and from a node to itself. */
export function listArrows(frame: Pick<Frame, 'nodes'>): readonly Arrow[] {
  const kinds = listArrowKinds(frame);
  return frame.nodes.flatMap(({ spec: { id: from }, up, processes }) =>
    (up ? processes.flatMap(({ view }) => view.arrows ?? []) : []).flatMap(({ name, to: targets }) =>
      targets.filter((to) => to !== from).map((to) => ({ from, to, kind: kinds.get(name)! })),
    ),
  );
}

function shapeArrow(from: NodeMark, to: NodeMark, kind: number) {
  const bow = Math.min(BOW_MAX, distance(from.box, to.box) / 9) * (1 + 0.6 * kind);
  const { first, second } = bowedCurve(from.box, to.box, bow);
  const curve = bowedCurve(rimPoint(from.box, first, from.round), rimPoint(to.box, second, to.round), bow / 2);
  const [{ x, y }, angle] = [curve.to, angleAt(curve, 0.98)];
  const corner = (turn: number): string =>
    `${(x - HEAD * Math.cos(angle + turn)).toFixed(1)} ${(y - HEAD * Math.sin(angle + turn)).toFixed(1)}`;
  return { curve, head: `M${x.toFixed(1)} ${y.toFixed(1)}L${corner(0.4)} ${corner(-0.4)}z` };
}

function shapeBand(from: NodeMark, to: NodeMark): string {
  const [start, end] = [rimPoint(from.box, to.box, from.round), rimPoint(to.box, from.box, to.round)];
  return pathOf(bowedCurve(start, end, 0));
}

/** @param lookedAt the ids of the selected, hovered and focused items */
export function mountArrows(svg: SVGSVGElement, lookedAt: () => readonly string[]): DrawnLayer {
  const layer = select(svg).insert('g', '.linktexts').attr('aria-hidden', 'true');
  let lines: StageLine[] = [];
  let drawn: readonly unknown[] = [];
  return {
    draw(scene, frame) {
      const chosen = lookedAt().findLast((id) => scene.node(id)) ?? frame.current?.node;
      const inputs = [frame.nodes, chosen, ...scene.nodes.map(({ box }) => box)];
      if (inputs.length === drawn.length && inputs.every((each, at) => each === drawn[at])) {
        return { labels: [], lines };
      }
      lines = [];
      drawn = inputs;
      const arrows = listArrows(frame);
      const isCrowded = arrows.length > CLEAR_MAX * scene.nodes.length;
      layer.selectChildren().remove();
      for (const { from, to, kind } of arrows) {
        const [start, end] = [scene.node(from), scene.node(to)];
        if (!start || !end) continue;
        if (kind === 'band') {
          addPath(layer, 'pointer kindband', shapeBand(start, end));
          continue;
        }
        const { curve, head } = shapeArrow(start, end, kind);
        const arrow = layer
          .append('g')
          .attr('class', `pointer kind${kind}`)
          .classed('faint', isCrowded && from !== chosen);
        arrow.append('path').attr('d', pathOf(curve));
        if (labelsAll(scene.detail)) {
          lines.push(...linesThrough('pointer', chords(curve), 1, { isSolid: !isCrowded }));
        }
        addPath(arrow, 'head', head);
      }
      return { labels: [], lines };
    },
  };
}
