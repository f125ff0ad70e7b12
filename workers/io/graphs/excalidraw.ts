/** Files of Excalidraw, and what it puts on the clipboard (docs.excalidraw.com/docs/codebase/json-schema). */
import type { DrawingPosition } from '../../core/model/topology.ts';
import { objectIn, type Json, type JsonObject } from '../../core/util/json.ts';
import { grouped } from '../../core/util/list.ts';
import { fileError } from '../text/file-error.ts';
import { parseJson } from '../text/json-text.ts';
import type { Attribute } from './attributes.ts';
import { drawingOfCanvas, type Connector, type Shape } from './canvas.ts';
import { SHAPES_MAX, splitLines, type Drawing } from './drawing.ts';
import { graphOf, type Graph } from './graph.ts';

const textOf = (value: Json | undefined): string => (typeof value === 'string' ? value : '');
const numberOf = (value: Json | undefined): number =>
  typeof value !== 'object' && Number.isFinite(Number(value)) ? Number(value) : 0;
const listOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);

/** `text` has the breaks by which it fits its box, and `originalText` only those that were typed. */
const linesOf = (element: JsonObject): readonly string[] =>
  splitLines(textOf(element['originalText']) || textOf(element['text']) || textOf(element['name']));

function listPoints({ x, y, points }: JsonObject): readonly DrawingPosition[] {
  return listOf(points).map((point) => ({
    x: numberOf(x) + numberOf(listOf(point)[0]),
    y: numberOf(y) + numberOf(listOf(point)[1]),
  }));
}

function shapeOf(element: JsonObject, bound: readonly string[]): Shape {
  const [x = 0, y = 0, width = 0, height = 0] = ['x', 'y', 'width', 'height'].map((key) => numberOf(element[key]));
  const points = listPoints(element);
  // A stroke begins at its first point, which need not be its corner.
  const corner = points.reduce((a, b) => ({ x: Math.min(a.x, b.x), y: Math.min(a.y, b.y) }), { x, y });
  return {
    id: textOf(element['id']),
    lines: [...linesOf(element), ...bound],
    shape: '',
    isText: element['type'] === 'text',
    x: corner.x + width / 2,
    y: corner.y + height / 2,
    width: Math.abs(width),
    height: Math.abs(height),
  };
}

function connectorOf(element: JsonObject, shapes: readonly Shape[], label: readonly string[]): Connector {
  const points = listPoints(element);
  const [start, end] = [points[0], points.at(-1)].map((point, at) => {
    const bound = objectIn(element[at === 0 ? 'startBinding' : 'endBinding'])['elementId'];
    return shapes.find(({ id }) => id === bound)?.id ?? point;
  });
  const { startArrowhead, endArrowhead = element['type'] === 'arrow' } = element;
  const [from, to] = startArrowhead && !endArrowhead ? [end, start] : [start, end];
  return { from, to, directed: !startArrowhead !== !endArrowhead, label: label.join(' ') };
}

/** The strokes of an icon from a library are one group, and stand for one shape. */
function joinStrokes(strokes: readonly Shape[], id: string): Shape {
  const [left, top] = [strokes.map(({ x, width }) => x - width / 2), strokes.map(({ y, height }) => y - height / 2)];
  const [x, y] = [Math.min(...left), Math.min(...top)];
  const width = Math.max(...strokes.map((stroke) => stroke.x + stroke.width / 2)) - x;
  const height = Math.max(...strokes.map((stroke) => stroke.y + stroke.height / 2)) - y;
  return { id, lines: [], shape: '', isText: false, x: x + width / 2, y: y + height / 2, width, height };
}

/** @throws InputError */
export function readExcalidrawDrawing(text: string): Drawing {
  const elements = listOf(objectIn(parseJson(text))['elements'])
    .map(objectIn)
    .filter(({ isDeleted }) => isDeleted !== true);
  if (elements.length > SHAPES_MAX) throw fileError('drawing.large', { maximum: SHAPES_MAX });
  const ids = new Set(elements.map(({ id }) => id));
  const isBound = ({ containerId }: JsonObject): boolean => typeof containerId === 'string' && ids.has(containerId);
  const bound = grouped(elements.filter(isBound), ({ containerId }) => containerId);
  const wordsOf = ({ id }: JsonObject): readonly string[] => (bound.get(id) ?? []).flatMap(linesOf);
  const groupOf = ({ groupIds }: JsonObject): string => textOf(listOf(groupIds)[0]);
  const isStroke = ({ type }: JsonObject): boolean => type === 'line' || type === 'freedraw' || type === 'draw';
  const strokes = elements.filter((one) => isStroke(one) && groupOf(one) !== '');
  const shapes = [
    ...elements.flatMap((one) =>
      isBound(one) || isStroke(one) || one['type'] === 'arrow' ? [] : shapeOf(one, wordsOf(one)),
    ),
    ...[...grouped(strokes, groupOf)].map(([id, own]) =>
      joinStrokes(
        own.map((one) => shapeOf(one, [])),
        id,
      ),
    ),
  ];
  const lines = elements.filter((one) => one['type'] === 'arrow' || (one['type'] === 'line' && groupOf(one) === ''));
  const drawing = drawingOfCanvas(
    shapes,
    lines.map((one) => connectorOf(one, shapes, wordsOf(one))),
  );
  // A plain line that joins no two shapes is an ornament.
  const arrows = drawing.arrows.filter(
    ({ from, to }, at) => lines[at]!['type'] === 'arrow' || (from && to && from !== to),
  );
  return { ...drawing, arrows };
}

/** The boxes that arrows join, as a network. @throws InputError */
export function readExcalidraw(text: string, name: string): Graph {
  const { boxes, arrows } = readExcalidrawDrawing(text);
  const joining = arrows.flatMap(({ from, to, ...rest }) => (from && to ? { from, to, ...rest } : []));
  const linked = new Set(joining.flatMap(({ from, to }) => [from, to]));
  const frames = new Set(boxes.map(({ frame }) => frame));
  const nodes = boxes.filter(({ id, lines }) => linked.has(id) || (lines.length > 0 && !frames.has(id)));
  // The ids of Excalidraw are random, so labels serve where they can.
  const areNames = new Set(nodes.flatMap(({ lines }) => lines[0]?.slice(0, 30) ?? [])).size === nodes.length;
  const ids = new Map(nodes.map(({ id, lines }) => [id, areNames ? lines[0]!.slice(0, 30) : id]));
  const place = { line: 1, column: 1 };
  const graph = graphOf({
    name,
    nodes: nodes.map(({ id, lines, centre }) => ({
      id: ids.get(id)!,
      attributes: new Map<string, Attribute>(Object.entries({ label: lines.join(' '), ...centre })),
      place,
    })),
    links: joining.map(({ from, to, directed, label }) => ({
      source: ids.get(from)!,
      target: ids.get(to)!,
      directed,
      attributes: new Map(label === '' ? [] : [['label', label]]),
      place,
    })),
    downwards: true,
  });
  const count = arrows.length - joining.length;
  return count > 0
    ? { ...graph, notes: [{ key: 'warning.drawio-unconnected', args: { count } }, ...graph.notes] }
    : graph;
}
