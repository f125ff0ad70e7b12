import { select, type Selection } from 'd3-selection';
import type { Search, SearchedNode } from '../../../../workers/core/model/presentation/process-view.ts';
import { textWidth } from '../../layout/geometry.ts';
import type { NodeMark, Scene } from '../../scene/scene.ts';
import { addRect, addText, addPath } from '../../svg.ts';
import { lengthText } from './format.ts';
import type { FaceSize } from './sizes.ts';

type Face = {
  readonly node: NodeMark;
  readonly distance: string;
  /** The distance that this step has replaced. */
  readonly was: string;
  readonly className: string;
};

/**
 * Writes each node's label and distance into its box. A distance that was just replaced is shown struck out beside the
 * new one.
 */
export function drawFaces(
  layer: Selection<SVGGElement, unknown, null, undefined>,
  scene: Scene,
  search: Search,
  size: FaceSize | null,
): void {
  // A node that has just been added is not in the search yet.
  const known = new Set(search.nodes.map(({ node }) => node));
  const added = scene.nodes.flatMap(({ spec: { id: node } }): Searched[] =>
    known.has(node) ? [] : [{ node, distance: null, standing: 'unfound' }],
  );
  const faces = size ? [...search.nodes, ...added].flatMap((searched) => faceOf(searched, scene, search)) : [];
  layer
    .selectAll<SVGGElement, Face>('g')
    .data(faces, ({ node }) => node.spec.id)
    .join('g')
    .attr('class', ({ className }) => className)
    .attr('transform', ({ node: { box } }) => `translate(${box.x.toFixed(1)} ${box.y.toFixed(1)})`)
    .each(function draw(face) {
      if (size) drawFace(this, face, size);
    });
}

type Searched = Pick<SearchedNode, 'node' | 'distance' | 'standing'>;

function faceOf({ node, distance, standing }: Searched, scene: Scene, { tried }: Search): Face[] {
  const mark = scene.node(node);
  if (!mark) return [];
  const changed = tried?.outcome === 'taken' && tried.to === node;
  const was = changed && tried.known !== null ? lengthText(tried.known) : '';
  return [{ node: mark, distance: lengthText(distance), was, className: `face ${standing}${changed ? ' now' : ''}` }];
}

function drawFace(element: SVGGElement, { node, distance, was }: Face, { letters, halfWidth: usual }: FaceSize): void {
  const group = select(element);
  group.selectChildren().remove();
  const { halfWidth, halfHeight } = node.box;
  const gap = letters / 3;
  const numbers = textWidth(distance, letters, true) + (was ? textWidth(was, letters) + gap : 0);
  // The box is as wide as usual, or as its numbers need.
  const right = Math.max(usual, numbers + 2 * gap);
  const left = 2 * halfWidth - usual;
  const half = (left + right) / 2;
  const baseline = letters * 0.35;
  if (half > halfWidth) {
    addRect(group, 'box', -half, -halfHeight, 2 * half, 2 * halfHeight).attr('rx', halfHeight * 0.4);
  }
  const bar = left - half;
  addPath(group, 'bar', `M${bar} ${-halfHeight * 0.6}V${halfHeight * 0.6}`);
  const write = (className: string, x: number, text: string): void =>
    void addText(group, className, x, baseline, text).style('font-size', `${letters}px`);
  write('label', (bar - half) / 2, node.spec.label);
  const middle = (bar + half) / 2;
  if (!was) return write('distance', middle, distance);
  const wasWidth = textWidth(was, letters);
  const wasAt = middle - (numbers - wasWidth) / 2;
  write('was', wasAt, was);
  addPath(group, 'strike', `M${wasAt - wasWidth * 0.8} ${baseline * 0.6}L${wasAt + wasWidth * 0.8} ${-baseline * 0.6}`);
  write('distance', middle + (numbers - textWidth(distance, letters, true)) / 2, distance);
}
