/** Outlines around groups of nodes. Two areas overlap where they share a member. */
import { polygonArea, polygonHull } from 'd3-polygon';
import { select } from 'd3-selection';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { translate } from '../../base/i18n/text.ts';
import type { Frame } from '../../run/state/types.ts';
import { around, measureLine } from '../labels/forms.ts';
import type { LabelMap } from '../labels/place.ts';
import { drawTexts, type TextLabel } from './placer.ts';
import type { NodeMark } from '../scene/scene.ts';
import { padded, type Point } from '../layout/geometry.ts';
import type { DrawnLayer } from './lazy-layer.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** The gap between an outline and its discs (px). */
const MARGIN = 18;

/** Groups by their names, each with its nodes, whether they are up or not. */
function groupsIn(frame: Frame): ReadonlyMap<string, readonly NodeId[]> {
  const members = new Map<string, NodeId[]>();
  for (const { spec, processes } of frame.nodes) {
    for (const { view } of processes) {
      for (const { key, args } of view.groups ?? []) {
        const name = translate(runtimeKey(key), args);
        members.set(name, [...(members.get(name) ?? []), spec.id]);
      }
    }
  }
  return members;
}

/** The label with a group's name, which tries the places around each of its nodes, the topmost node first. */
function labelGroup(text: string, owners: readonly NodeMark[]): TextLabel {
  const gapsOutsideAndInside = [4, -2 * MARGIN];
  const forms = owners
    .toSorted((a, b) => a.box.y - b.box.y)
    .map(({ box }) =>
      around(padded({ ...box, halfHeight: box.halfWidth }, MARGIN), measureLine(text, 12), gapsOutsideAndInside),
    );
  return { id: `group ${text} ${owners.map(({ spec }) => spec.id).join()}`, priority: 'area', forms, owners, text };
}

/** A closed outline at this distance around some points, with straight sides and round corners. */
export function outlineAround(places: readonly Point[], distance: number): string {
  const points = places.map(({ x, y }): [number, number] => [x, y]);
  const hull = polygonHull(points) ?? points;
  const corners = polygonArea(hull) > 0 ? hull.toReversed() : hull;
  const sides = corners.map((from, at) => {
    const to = corners[(at + 1) % corners.length]!;
    const length = Math.hypot(to[0] - from[0], to[1] - from[1]) || 1;
    const [x, y] = [((to[1] - from[1]) / length) * distance, (-(to[0] - from[0]) / length) * distance];
    const shifted = (point: [number, number]): string => `${(point[0] + x).toFixed(1)} ${(point[1] + y).toFixed(1)}`;
    return { from: shifted(from), to: shifted(to) };
  });
  const round = `A${distance} ${distance} 0 0 1 `;
  return `M${sides.map(({ from, to }) => `${from}L${to}${round}`).join('')}${sides[0]?.from}z`;
}

/** Mounts the groups' layer below the links. */
export function mountGroups(svg: SVGSVGElement): DrawnLayer {
  const group = select(svg).insert('g', 'g').attr('aria-hidden', 'true');
  let drawn: LabelMap | undefined;
  return {
    draw(scene, frame) {
      const shapes = [...groupsIn(frame)].flatMap(([name, members]) => {
        const marks = members.flatMap((member) => scene.node(member) ?? []);
        if (marks.length < 2) return [];
        const distance = Math.max(...marks.map(({ box }) => box.halfWidth)) + MARGIN;
        const places = marks.map(({ box }) => box);
        return [{ path: outlineAround(places, distance), ...labelGroup(name, marks) }];
      });
      const draw = (placement: LabelMap): void => {
        if (placement === drawn) return;
        drawn = placement;
        group
          .selectAll('path')
          .data(shapes)
          .join('path')
          .attr('class', (_shape, at) => (at % 2 === 0 ? 'nodegroup' : 'nodegroup other'))
          .attr('d', ({ path }) => path);
        drawTexts(group, 'nodegroupname halo', shapes, placement);
      };
      return { labels: shapes, draw };
    },
  };
}
