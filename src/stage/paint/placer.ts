import { labelsAll } from '../layout/detail.ts';
import { chords, type Box, type Point, type Size } from '../layout/geometry.ts';
import type { Scene } from '../scene/scene.ts';
import type { Group } from '../svg.ts';
import { placeLabels, withPlaces, type Label, type StageLine, type LabelMap, type Room } from '../labels/place.ts';

export type TextLabel = Label & { readonly text: string };

/** Writes labels that are one line of plain text. */
export function drawTexts(group: Group, className: string, labels: readonly TextLabel[], placement: LabelMap): void {
  group
    .selectAll('text')
    .data(withPlaces(labels, placement))
    .join('text')
    .attr('class', className)
    .attr('text-anchor', 'middle')
    .attr('x', ({ box }) => box.x)
    .attr('y', ({ box }) => box.y + 4)
    .text(({ text }) => text);
}

/** The segments of a polyline, as lines that labels should keep off. */
export function linesThrough(
  id: string,
  points: readonly Point[],
  halfWidth: number,
  rules?: Pick<StageLine, 'divides' | 'isSolid'>,
): StageLine[] {
  return points.slice(1).map((to, at) => ({ id, from: points[at] ?? to, to, halfWidth, ...rules }));
}

/** The obstacles for labels. A large network's links and dots are ignored, because no place is clear of them. */
export function roomOf(scene: Scene, size: Size, taken: readonly Box[], lines: readonly StageLine[] = []): Room {
  const links = labelsAll(scene.detail) ? scene.links : [];
  return {
    ...size,
    taken,
    bodies: scene.detail === 'dot' ? [] : scene.nodes,
    lines: [...lines, ...links.flatMap(({ spec, curve }) => linesThrough(spec.id, chords(curve), 1))],
  };
}

/** `version` changes when a node moves. */
type Arranged = { readonly scene: Scene; readonly version: number; readonly size: Size };

/** Returns a function that places a stage's labels, and reuses its result until a label or an obstacle changes. */
export function labelPlacer() {
  let lastInputs: readonly unknown[] = [];
  let placement: LabelMap = new Map();
  return (
    labels: readonly Label[],
    { scene, version, size }: Arranged,
    taken: readonly Box[],
    lines: readonly StageLine[],
  ) => {
    const inputs: unknown[] = [scene, version, size];
    for (const { from, to } of lines) inputs.push(from.x, from.y, to.x, to.y);
    for (const { x, y, halfWidth, halfHeight } of taken) inputs.push(x, y, halfWidth, halfHeight);
    for (const { id, priority, forms } of labels) {
      for (const { halfWidth, halfHeight } of forms) inputs.push(id, priority, halfWidth, halfHeight);
    }
    if (inputs.length !== lastInputs.length || inputs.some((input, at) => input !== lastInputs[at])) {
      // Places that were chosen on a stage of another size are not worth keeping.
      const before = lastInputs.includes(size) ? placement : undefined;
      placement = labels.length > 0 ? placeLabels(labels, roomOf(scene, size, taken, lines), before) : new Map();
    }
    lastInputs = inputs;
    return placement;
  };
}
