/**
 * The gossip overlay: an arrow from the node that passed on a rumour, and around each node a ring that shows how many
 * peers suspect it or consider it dead.
 */
import { select } from 'd3-selection';
import type { NodeId } from '../../../../workers/core/model/topology.ts';
import type { GossipState } from '../../../../workers/core/model/presentation/process-view.ts';
import { translate } from '../../../base/i18n/text.ts';
import { labelsAll } from '../../layout/detail.ts';
import { around, measureLine } from '../../labels/forms.ts';
import type { LabelMap } from '../../labels/place.ts';
import { drawTexts, type TextLabel } from '../../paint/placer.ts';
import { rimPoint } from '../../layout/geometry.ts';
import type { DrawnLayer } from '../../paint/lazy-layer.ts';
import type { Group } from '../../svg.ts';
import type { Scene } from '../../scene/scene.ts';
import './gossip.css';

/** Between a node's outline and the ring around it, and from an arrow's head to the node that it points at (px). */
const GAP = 5;
const HEAD = 7;
/** The radius of a ring drawn at a box's corner (px). */
const CORNER = 7;

type Told = { readonly node: NodeId; readonly path: string };
type Arc = { readonly node: NodeId; readonly status: 'doubted' | 'gone'; readonly from: number; readonly part: number };
type Ring = Arc & { readonly x: number; readonly y: number; readonly radius: number };

type Holder = { readonly node: NodeId; readonly gossip: GossipState };

/** The percentage of the other nodes that give each node this status. */
function partsOf(holders: readonly Holder[], status: 'doubted' | 'gone'): ReadonlyMap<NodeId, number> {
  const counts = new Map<NodeId, number>();
  for (const { gossip } of holders) {
    for (const node of gossip[status] ?? []) counts.set(node, (counts.get(node) ?? 0) + 1);
  }
  const of = (node: NodeId): number => holders.length - (holders.some((holder) => holder.node === node) ? 1 : 0);
  return new Map([...counts].map(([node, count]) => [node, (100 * count) / Math.max(1, of(node))]));
}

/** The arcs around each node, in hundredths. Doubt begins where the arc for gone ends, so neither hides the other. */
export function arcsOf(holders: readonly Holder[]): readonly Arc[] {
  const gone = partsOf(holders, 'gone');
  return [
    ...[...gone].map(([node, part]): Arc => ({ node, status: 'gone', from: 0, part })),
    ...[...partsOf(holders, 'doubted')].map(([node, part]): Arc => ({
      node,
      status: 'doubted',
      from: gone.get(node) ?? 0,
      part,
    })),
  ];
}

function arrowOf(scene: Scene, from: NodeId, to: NodeId): string | null {
  const [teller, hearer] = [scene.node(from), scene.node(to)];
  // Between frames a straight arrow would follow no link, and pass behind other frames.
  if (!teller || !hearer || scene.nodes.some(({ outline }) => outline === 'frame')) return null;
  const start = rimPoint(teller.box, hearer.box, teller.round);
  const end = rimPoint(hearer.box, teller.box, hearer.round);
  const length = Math.hypot(end.x - start.x, end.y - start.y);
  if (length < HEAD) return null;
  const [x, y] = [(end.x - start.x) / length, (end.y - start.y) / length];
  const corner = (side: 1 | -1): string =>
    `${(end.x - HEAD * x - side * HEAD * 0.5 * y).toFixed(1)} ${(end.y - HEAD * y + side * HEAD * 0.5 * x).toFixed(1)}`;
  return `M${start.x.toFixed(1)} ${start.y.toFixed(1)}L${end.x.toFixed(1)} ${end.y.toFixed(1)}M${corner(1)}L${end.x.toFixed(1)} ${end.y.toFixed(1)}L${corner(-1)}`;
}

function ringsOf(scene: Scene, holders: readonly Holder[]): readonly Ring[] {
  return arcsOf(holders).flatMap((arc) => {
    const mark = scene.node(arc.node);
    if (!mark) return [];
    const { x, y, halfWidth, halfHeight } = mark.box;
    // A box has no room for a ring around it, so a small one goes at its corner.
    const place = mark.round
      ? { x, y, radius: halfWidth + GAP }
      : { x: x + halfWidth + GAP, y: y - halfHeight - GAP, radius: CORNER };
    return [{ ...arc, ...place }];
  });
}

/** The rings' counts in words, the largest first, as far as there is room. */
function labelCounts(rings: readonly Ring[], holders: readonly Holder[], scene: Scene): TextLabel[] {
  return rings
    .filter(({ node, from }) => from === 0 && scene.node(node)!.outline !== 'frame')
    .toSorted((a, b) => b.part - a.part)
    .map(({ node, status }) => {
      const count = holders.filter(({ gossip }) => gossip[status]?.includes(node)).length;
      const text = translate(`gossip.by.${status}`, { count });
      const owner = scene.node(node)!;
      const forms = [{ ...around(owner.box, measureLine(text, 12), [2 * GAP]), mustClearLines: true }];
      return { id: `gossip ${node}`, priority: 'area', forms, owners: [owner], text };
    });
}

function drawRings(group: Group, rings: readonly Ring[]): void {
  group
    .selectAll<SVGCircleElement, Ring>('circle')
    .data(rings, ({ status, node }) => `${status} ${node}`)
    .join('circle')
    .attr('class', ({ status }) => status)
    .attr('pathLength', 100)
    .attr('stroke-dasharray', ({ part }) => `${part} ${100 - part}`)
    .attr('transform', ({ x, y, from }) => `translate(${x} ${y}) rotate(${3.6 * from - 90})`)
    .attr('r', ({ radius }) => radius);
}

/** Mounts the gossip overlay above the links. */
export function mountGossip(svg: SVGSVGElement): DrawnLayer {
  const group = select(svg).append('g').attr('class', 'gossip').attr('aria-hidden', 'true');
  const arrows = group.append('g');
  let drawnKey = '';
  let drawn: LabelMap | undefined;
  return {
    draw(scene, frame) {
      const holders = frame.nodes.flatMap(({ spec, up, processes }) =>
        processes.flatMap(({ view: { gossip } }): readonly Holder[] =>
          up && gossip ? [{ node: spec.id, gossip }] : [],
        ),
      );
      const cutLinkEnds = frame.links.flatMap(({ spec, state }) => (state.cut.includes(null) ? [] : [spec.ends]));
      const told = holders.flatMap(({ node, gossip: { from } }): readonly Told[] => {
        // An old arrow would seem to cross a cut.
        if (from === null || cutLinkEnds.some((ends) => ends.includes(from) && ends.includes(node))) return [];
        const path = arrowOf(scene, from, node);
        return path === null ? [] : [{ node, path }];
      });
      const rings = ringsOf(scene, holders);
      const labels = labelsAll(scene.detail) ? labelCounts(rings, holders, scene) : [];
      const draw = (placement: LabelMap): void => {
        const key = JSON.stringify([told, rings, holders.length]);
        if (key === drawnKey && placement === drawn) return;
        drawnKey = key;
        drawn = placement;
        arrows
          .selectAll<SVGPathElement, Told>('path')
          .data(told, ({ node }) => node)
          .join('path')
          .attr('d', ({ path }) => path);
        drawRings(group, rings);
        drawTexts(group, 'halo', labels, placement);
      };
      const taken = rings.flatMap(({ x, y, radius }) =>
        radius === CORNER ? { x, y, halfWidth: radius, halfHeight: radius } : [],
      );
      return { labels, taken, draw };
    },
  };
}
