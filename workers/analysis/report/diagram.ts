/** The network as SVG, with a box for each part or node, tinted by its worst failure. */
import type { Spot } from '../../core/contract/weak-spots.ts';
import type { NodeId, NodeSpec, Topology } from '../../core/model/topology.ts';
import { readPartPositions } from '../../core/model/part-positions.ts';
import type { Expanded } from '../../io/scenarios/short/expand.ts';
import { enclose, type Box, type Point } from '../diagram/boxes.ts';
import { listCalls, listFrames, placeCards, wrapName, type Card } from '../diagram/layout.ts';
import { drawRoute, routeArrows } from '../diagram/routes.ts';
import { widthOf } from '../sweep/report/chart.ts';
import { findWorstAt, severityOf } from '../weak-spots/report/ranking.ts';
import { listRows } from '../weak-spots/report/rows.ts';
import type { Sentences } from '../weak-spots/report/sentences.ts';
import { markup, type Markup } from './markup.ts';

type NamedBox = Box & { readonly name: string; readonly nodes: readonly NodeId[] };
type Line = { readonly start: NamedBox; readonly end: NamedBox; readonly line: string; readonly label: Point };
type Layout = {
  readonly boxes: readonly NamedBox[];
  readonly lines: readonly (Line & { readonly head?: string; readonly kind?: string })[];
  readonly frames: ReturnType<typeof listFrames>;
  readonly bounds: Box;
};

const WIDTH = 700;
const BOX = { width: 84, height: 36 };
const ROW = 50;
const MAP_HEIGHT = 330;
/** More boxes would cover each other. */
const BOXES_MAX = 40;

function placeOnMap(nodes: readonly NodeSpec[]): Point[] {
  const known = nodes.map(({ position, drawn }) =>
    position ? { x: position.longitude, y: -position.latitude } : drawn,
  );
  const around = nodes.map((_node, at) => (2 * Math.PI * at) / nodes.length);
  const points = known.every((point) => point !== undefined)
    ? known
    : around.map((angle) => ({ x: -Math.cos(angle), y: -Math.sin(angle) }));
  const xs = stretch(points, 'x', WIDTH - BOX.width);
  const ys = stretch(points, 'y', MAP_HEIGHT - ROW);
  return xs.map((x, at) => ({ x, y: ys[at]! }));
}

function stretch(points: readonly Point[], axis: 'x' | 'y', length: number): number[] {
  const values = points.map((point) => point[axis]);
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => Math.round(length * (high === low ? 0.5 : (value - low) / (high - low))));
}

/** Moves each box down until it covers none of those above it. */
function separate(boxes: readonly NamedBox[]): NamedBox[] {
  const placed: NamedBox[] = [];
  for (const box of boxes.toSorted((a, b) => a.y - b.y)) {
    const above = placed.filter(({ x }) => Math.abs(x - box.x) < BOX.width);
    placed.push({ ...box, y: Math.max(box.y, ...above.map(({ y }) => y + ROW)) });
  }
  return placed;
}

function layOutNetwork({ nodes, links }: Topology): Layout {
  const points = placeOnMap(nodes);
  const boxes = separate(
    nodes.map(({ id, name, label: short }, at) => ({ ...BOX, ...points[at]!, name: name ?? short, nodes: [id] })),
  );
  const lines = boxes.flatMap((start, at) =>
    boxes
      .slice(at + 1)
      .filter((end) => listLinks(links, start, end).length > 0)
      .map((end) => {
        const [a, b] = [middleOf(start), middleOf(end)];
        return { start, end, line: `M${a.x} ${a.y}L${b.x} ${b.y}`, label: middleOf(enclose([a, b])) };
      }),
  );
  return { boxes, lines, frames: [], bounds: enclose(boxes) };
}

function layOutSystem({ scenario, parts, instances }: Expanded): Layout {
  const regionsOf = (own: typeof instances): string[] => [...new Set(own.flatMap(({ region }) => region ?? []))];
  const instancesOf = (name: string) => instances.filter(({ part }) => part === name);
  const graph = {
    parts: parts.map(({ name }) => ({ name, count: instancesOf(name).length, regions: regionsOf(instancesOf(name)) })),
    regions: regionsOf(instances),
    calls: parts.flatMap((part) => listCalls(part.name, (kind) => part[kind] ?? [])),
  };
  const cards = placeCards(graph, readPartPositions(scenario.source!.document));
  const boxOf = (card: Card): NamedBox => {
    return { ...card, name: card.part, nodes: instancesOf(card.part).map(({ id }) => id) };
  };
  const [routes, frames] = [routeArrows(cards, graph.calls), listFrames(cards)];
  return {
    boxes: cards.map(boxOf),
    lines: routes.map((route) => ({ ...route, ...drawRoute(route), start: boxOf(route.start), end: boxOf(route.end) })),
    frames,
    bounds: enclose([...cards, ...frames, ...routes.flatMap(({ points }) => points)]),
  };
}

const middleOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

function listLinks(links: Topology['links'], ...sides: readonly NamedBox[]): string[] {
  return links.flatMap(({ id, ends }) =>
    sides.every(({ nodes }) => ends.some((end) => nodes.includes(end))) ? id : [],
  );
}

/** A long name is squeezed into its box. */
function label(text: string, { x, y }: Point, room: number, kind: string): Markup {
  const squeezed = 0.9 * widthOf(text) > room && markup` textLength="${room}" lengthAdjust="spacingAndGlyphs"`;
  return markup`<text class="${kind}" x="${x}" y="${y}"${squeezed}>${text}</text>`;
}

/** @returns null for a network that is too large */
export function drawDiagram(
  topology: Topology,
  system: Expanded | null,
  spots: readonly Spot[],
  sentences: Sentences,
): Markup | null {
  if ((system?.parts ?? topology.nodes).length > BOXES_MAX) return null;
  const { boxes, lines, frames, bounds } = system ? layOutSystem(system) : layOutNetwork(topology);
  const path = listRows(spots)[0]?.worst.cause?.path ?? [];
  const read = (kind: 'node' | 'link', ids: readonly string[]) => {
    const spot = findWorstAt(spots, kind, ids);
    return { tint: `tint${spot ? severityOf(spot) : 0}`, figure: spot ? sentences.figure(spot) : '' };
  };
  const regions = frames.map(
    (frame) =>
      markup`<g class="region">${drawBox(frame)}<text x="${frame.x + 10}" y="${frame.y + 18}">${frame.region}</text></g>`,
  );
  const links = lines.map(({ start, end, line, head, kind = '', label: place }) => {
    const { tint, figure } = read('link', listLinks(topology.links, start, end));
    const isLit = path.some((part, at) => part === start.name && [path[at - 1], path[at + 1]].includes(end.name));
    return {
      light: isLit && markup`<path class="lit" d="${line}"/>`,
      line: markup`<path class="${tint} ${kind}" d="${line}"/>${head !== undefined && markup`<path class="${tint} head" d="${head}"/>`}`,
      figure: figure !== '' && label(figure, { ...place, y: place.y - 5 }, WIDTH, 'figure'),
    };
  });
  const drawn = boxes.map((box) => {
    const [{ name, nodes, width }, { x, y }, { tint, figure }] = [box, middleOf(box), read('node', box.nodes)];
    const title = system ? wrapName(name) : [name];
    const rows = [
      ...title.with(title.length - 1, title.at(-1) + (nodes.length > 1 ? ` ×${nodes.length}` : '')),
      figure,
    ].filter(Boolean);
    const texts = rows.map((row, at) =>
      label(row, { x, y: y + 10 + 12.5 * (at - rows.length / 2) }, width - 8, at < title.length ? 'name' : ''),
    );
    return markup`<g class="${tint}${path.includes(name) && ' lit'}">${drawBox(box)}${texts}</g>`;
  });
  const [lights, courses, figures] = (['light', 'line', 'figure'] as const).map((layer) =>
    links.map((link) => link[layer]),
  );
  const width = Math.max(WIDTH, bounds.width);
  const view = [middleOf(bounds).x - width / 2, bounds.y - 8, width, bounds.height + 16].join(' ');
  return markup`<svg class="diagram" viewBox="${view}">${[regions, lights!, courses!, drawn, figures!]}</svg>`;
}

function drawBox({ x, y, width, height }: Box): Markup {
  return markup`<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="7"/>`;
}
