/** Outlines around groups of nodes. Two areas overlap where they share a member. */
import { polygonArea, polygonHull } from 'd3-polygon';
import { select } from 'd3-selection';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { translate } from '../../base/i18n/text.ts';
import type { Frame } from '../../run/state/types.ts';
import type { Point } from '../layout/geometry.ts';
import type { DrawnLayer } from './lazy-layer.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** The gap between an outline and its discs (px). */
const MARGIN = 18;
/** Between the outline and its name (px). */
const NAME_GAP = 6;
/** Chips cover the stage down to here. A name in that area moves down this far, into its outline (px). */
const CHIPS = 50;
const INSIDE = 24;

/** `name`: the label beside the outline. */
type Group = { readonly members: readonly NodeId[]; readonly name: string };

/** Groups by their names, each with its nodes, whether they are up or not. */
function groupsIn(frame: Frame): readonly Group[] {
  const members = new Map<string, NodeId[]>();
  for (const { spec, processes } of frame.nodes) {
    for (const { view } of processes) {
      for (const { key, args } of view.groups ?? []) {
        const name = translate(runtimeKey(key), args);
        members.set(name, [...(members.get(name) ?? []), spec.id]);
      }
    }
  }
  return [...members].map(([name, nodes]) => ({ members: nodes, name }));
}

/** The position of a group's name: above its topmost node, the leftmost of several. */
function nameAt(places: readonly Point[], distance: number): Point {
  const top = places.reduce((best, place) =>
    place.y < best.y || (place.y === best.y && place.x < best.x) ? place : best,
  );
  const above = top.y - distance - NAME_GAP;
  return { x: top.x, y: above < CHIPS ? above + INSIDE : above };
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
    return [from[0] + x, from[1] + y, to[0] + x, to[1] + y].map((value) => value.toFixed(1)) as [
      string,
      string,
      string,
      string,
    ];
  });
  const round = `A${distance} ${distance} 0 0 1`;
  return (
    sides
      .map(
        ([fromX, fromY, toX, toY], at) =>
          `${at === 0 ? `M${fromX} ${fromY}` : `${round} ${fromX} ${fromY}`}L${toX} ${toY}`,
      )
      .join('') + `${round} ${sides[0]![0]} ${sides[0]![1]}z`
  );
}

/** Mounts the groups' layer below the links. */
export function mountGroups(svg: SVGSVGElement): DrawnLayer {
  const group = select(svg).insert('g', 'g').attr('aria-hidden', 'true');
  let written = '';
  return {
    draw(scene, frame) {
      const shapes = groupsIn(frame).flatMap(({ members, name }) => {
        const marks = members.flatMap((member) => scene.node(member) ?? []);
        if (marks.length < 2) return [];
        const distance = Math.max(...marks.map(({ box }) => box.halfWidth)) + MARGIN;
        const places = marks.map(({ box }) => box);
        return [{ path: outlineAround(places, distance), name, at: nameAt(places, distance) }];
      });
      const next = JSON.stringify(shapes);
      if (next === written) return;
      written = next;
      group
        .selectAll<SVGPathElement, (typeof shapes)[number]>('path')
        .data(shapes, ({ name }) => name)
        .join('path')
        .attr('class', (_shape, at) => (at % 2 === 0 ? 'nodegroup' : 'nodegroup other'))
        .attr('d', ({ path }) => path);
      group
        .selectAll<SVGTextElement, (typeof shapes)[number]>('text')
        .data(shapes, ({ name }) => name)
        .join('text')
        .attr('class', 'nodegroupname')
        .attr('x', ({ at }) => at.x)
        .attr('y', ({ at }) => at.y)
        .text(({ name }) => name);
    },
  };
}
