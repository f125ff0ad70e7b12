import { select } from 'd3-selection';
import { ownTime } from '../../../workers/core/model/clock.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { RequestQueue } from '../../../workers/core/model/presentation/process-view.ts';
import { isObject } from '../../../workers/core/util/json.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';
import type { Frame, NodeAt } from '../../run/state/types.ts';
import { currentLanguage, translate } from '../../base/i18n/text.ts';
import { boxBetween, textWidth, type Box } from '../layout/geometry.ts';
import type { NodeMark, Scene } from '../scene/scene.ts';
import { shadeOf, type Slots } from './slots.ts';

/** The layer of the servers' request queues and of the requests in service. It lies below the nodes. */
export type LineLayer = {
  draw(scene: Scene, frame: Frame, waiting: ReadonlyMap<NodeId, PlacedLine>): void;
};

type PlacedLine = { readonly slots: Slots; readonly line: RequestQueue | null };

/** Gap between a box and its queue length (px). */
const COUNT_GAP = 14;
const COUNT_GAP_NARROW = 8;
/** The room right of a box for its queue length and its weight (px). */
const COUNT_ROOM = 56;
export const HEAD_GAP = 7;
/** A box this wide has room for the rate with its unit (px). */
const WIDE = 70;
/** The margins that a narrow box needs besides its name and its rate (px). */
const NARROW_MARGINS = 14;
/** The least height of a box with text (px). */
export const HIGH = 9;
/** Boxes lower than this use a small font (px). */
const SMALL = 11.5;
/** The maximum number of workers that get their own strip in the box. */
const STRIPS_MAX = 6;

let clips = 0;

type Parts = {
  readonly box: SVGRectElement;
  readonly clip: SVGRectElement;
  readonly strips: SVGGElement;
  readonly slots: SVGGElement;
  readonly hit: SVGRectElement;
  readonly more: SVGPathElement;
  readonly rate: SVGTextElement;
  readonly count: SVGTextElement;
  readonly out: SVGTextElement;
  /** The inputs of the last draw. */
  still: {
    readonly slots: Slots;
    readonly box: Box;
    readonly line: RequestQueue | null;
    readonly language: string;
  } | null;
  readonly widths: string[];
  readonly shades: string[];
};

export function mountLines(svg: SVGSVGElement): LineLayer {
  const layer = select(svg).insert('g', ':first-child').attr('class', 'lines').attr('aria-hidden', 'true');
  const head = layer.append('text').attr('class', 'lbl-xs');
  const parts = new WeakMap<SVGGElement, Parts>();
  return {
    draw(scene, frame, waiting) {
      const nodes = new Map(frame.nodes.map((node) => [node.spec.id, node]));
      const servers = scene.nodes.filter(({ outline }) => outline === 'box');
      drawHead(head.node(), servers);
      layer
        .selectAll<SVGGElement, NodeMark>('g.line')
        .data(servers, ({ spec }) => spec.id)
        .join((enter) =>
          enter
            .append('g')
            .attr('class', 'line')
            .attr('data-node', ({ spec }) => spec.id),
        )
        .each(function drawLine(server) {
          const own = getOrInsert(parts, this, () => partsIn(this));
          const placed = waiting.get(server.spec.id);
          if (placed) drawServer(this, own, server, placed, nodes.get(server.spec.id), frame);
        });
    },
  };
}

/** The areas for labels to avoid: each server's status, queue and queue length, and the headings above the top one. */
export function coveredByLines(servers: readonly { box: Box; slots: Slots; line: RequestQueue | null }[]): Box[] {
  const highest = Math.min(...servers.map(({ box }) => box.y));
  return servers.flatMap(({ box: { x, y, halfWidth, halfHeight }, slots, line }) => {
    const end = x + halfWidth + COUNT_ROOM;
    const head = y - halfHeight - HEAD_GAP;
    const row = boxBetween(slots.tail, y - 6, line ? end : x, y + 6);
    return y === highest && 2 * halfWidth >= WIDE ? [row, boxBetween(x - halfWidth, head - 10, end, head + 2)] : row;
  });
}

function partsIn(element: SVGGElement): Parts {
  clips += 1;
  const id = `server-${clips}`;
  const group = select(element);
  const make = <Name extends keyof SVGElementTagNameMap>(name: Name, className: string): SVGElementTagNameMap[Name] => {
    const made = document.createElementNS('http://www.w3.org/2000/svg', name);
    made.setAttribute('class', className);
    group.node()?.append(made);
    return made;
  };
  const box = make('rect', 'srv');
  const clipPath = make('clipPath', '');
  clipPath.id = id;
  const clip = document.createElementNS('http://www.w3.org/2000/svg', 'rect');
  clipPath.append(clip);
  const strips = make('g', 'strips');
  strips.setAttribute('clip-path', `url(#${id})`);
  return {
    box,
    clip,
    strips,
    hit: make('rect', 'linehit'),
    slots: make('g', 'slots'),
    more: make('path', 'more'),
    rate: make('text', 'rate'),
    count: make('text', 'qn halo'),
    out: make('text', 'out halo'),
    still: null,
    widths: [],
    shades: [],
  };
}

/** The heading above the queue lengths at the right. */
function drawHead(head: SVGTextElement | null, servers: readonly NodeMark[]): void {
  const first = servers.toSorted((a, b) => a.box.y - b.box.y)[0];
  const seen = first !== undefined && 2 * first.box.halfWidth >= WIDE && 2 * first.box.halfHeight >= HIGH;
  if (!head) return;
  write(
    head,
    seen ? translate('stage.lane.waiting') : '',
    first ? first.box.x + first.box.halfWidth + COUNT_GAP : 0,
    first ? first.box.y - first.box.halfHeight - HEAD_GAP : 0,
    'start',
  );
}

function drawServer(
  element: SVGGElement,
  parts: Parts,
  server: NodeMark,
  { slots, line }: PlacedLine,
  at: NodeAt | undefined,
  frame: Frame,
): void {
  const language = currentLanguage();
  const { still } = parts;
  if (still?.slots !== slots || still.box !== server.box || still.line !== line || still.language !== language) {
    parts.still = { slots, box: server.box, line, language };
    drawStill(element, parts, server, slots, line);
  }
  const now = at?.clock ? ownTime(at.clock, frame.playhead.time) : frame.playhead.time;
  drawStrips(parts, line, server, now);
  drawShades(parts, line, now, frame.current?.node === server.spec.id);
}

/** Draws the parts that change only with an event at the server. */
function drawStill(
  element: SVGGElement,
  parts: Parts,
  { box, spec }: NodeMark,
  slots: Slots,
  line: RequestQueue | null,
): void {
  const wide = 2 * box.halfWidth >= WIDE;
  const high = 2 * box.halfHeight >= HIGH;
  put(element, 'class', 2 * box.halfHeight < SMALL ? 'line tiny' : 'line');
  put(element, 'transform', `translate(${box.x.toFixed(1)} ${box.y.toFixed(1)})`);
  for (const rect of [parts.box, parts.clip]) {
    place(rect, -box.halfWidth, -box.halfHeight, 2 * box.halfWidth, 2 * box.halfHeight);
    put(rect, 'rx', String(Math.min(7, box.halfHeight * 0.5)));
  }
  write(
    parts.rate,
    line && line.rate !== null && high ? rateText(line.rate, spec.label, 2 * box.halfWidth) : '',
    box.halfWidth - (wide ? 10 : 6),
    4,
    'end',
  );
  write(
    parts.count,
    line && high ? String(line.length) : '',
    box.halfWidth + (wide ? COUNT_GAP : COUNT_GAP_NARROW),
    4.5,
    'start',
  );
  parts.count.classList.toggle('bad', line !== null && isLong(line));
  write(parts.out, slots.words, slots.wordsEnd, 4, 'end');
  drawSlots(parts, slots, line?.length ?? 0);
}

/** A narrow box shows the unit only if the server's name leaves room for it. */
function rateText(rate: number, label: string, width: number): string {
  const whole = translate('stage.lane.rate', { rate: Math.round(rate) });
  const fits = width >= WIDE || textWidth(label, 13, true) + textWidth(whole, 11) + NARROW_MARGINS <= width;
  return fits ? whole : String(Math.round(rate));
}

/** Caches each paused server's queue, because a new object makes the queue be drawn again. */
const pausedLines = new WeakMap<RequestQueue, RequestQueue>();

/** A server's queue. A paused server serves nothing, and what reaches it waits unread at the end of its link. */
export function lineOf(
  { spec, paused, clock, processes }: NodeAt,
  flights: Frame['flights'] = [],
): RequestQueue | null {
  const line = processes.findLast(({ view }) => view.line !== undefined)?.view.line ?? null;
  if (!line || !paused) return line;
  const requests = flights.filter(({ message }) => !line.kind || (isObject(message) && message['kind'] === line.kind));
  const unread = requests.filter(({ flight: { to, held, arrive } }) => to === spec.id && held && held.at >= arrive);
  const length = line.length + unread.length;
  const known = pausedLines.get(line);
  if (known?.length === length) return known;
  const arrivals = unread.map(({ flight: { arrive } }) => (clock ? ownTime(clock, arrive) : arrive));
  const longer = { ...line, waiting: [...line.waiting, ...arrivals], length, serving: [] };
  pausedLines.set(line, longer);
  return longer;
}

/** Whether the last request in the queue can expect to wait a second or more. */
export function isLong({ length, rate }: RequestQueue): boolean {
  return rate !== null && length >= rate;
}

/** Draws each worker's progress on its request. Many workers share one strip, whose width shows how many are busy. */
function drawStrips(
  { strips: group, widths }: Parts,
  line: RequestQueue | null,
  { box }: NodeMark,
  now: Nanoseconds,
): void {
  const shares =
    line === null
      ? []
      : line.workers > STRIPS_MAX
        ? [Math.min(1, line.serving.length / line.workers)]
        : line.serving.map(({ from, until }) =>
            until <= from ? 1 : Math.min(1, Math.max(0, (now - from) / (until - from))),
          );
  const rows = line === null || line.workers > STRIPS_MAX ? 1 : line.workers;
  const height = (2 * box.halfHeight) / rows;
  if (resize(group, shares.length, 'work')) widths.length = 0;
  shares.forEach((share, row) => {
    const width = Math.round(share * 2 * box.halfWidth);
    const key = `${width} ${height}`;
    const strip = group.children[row];
    if (!strip || widths[row] === key) return;
    widths[row] = key;
    place(strip, -box.halfWidth, -box.halfHeight + row * height, width, height);
  });
}

function drawSlots(
  { slots: group, shades, hit, more }: Parts,
  { shown, width, height, pitch, first }: Slots,
  length: number,
): void {
  if (resize(group, shown, '')) shades.length = 0;
  for (let at = 0; at < shown; at += 1) {
    const slot = group.children[at];
    if (!slot) continue;
    place(slot, first - at * pitch, -height / 2, width, height);
    put(slot, 'rx', String(Math.min(3, width * 0.4)));
  }
  const left = first - (shown - 1) * pitch;
  put(more, 'd', length > shown ? `M${left - 5} 0h.01M${left - 9} 0h.01M${left - 13} 0h.01` : '');
  place(hit, shown === 0 ? 0 : left - 2, -height / 2 - 2, shown === 0 ? 0 : shown * pitch + 4, height + 4);
}

/** A slot darkens with its request's waiting time. A request that arrived in this event is outlined. */
function drawShades(
  { slots: { children }, shades }: Parts,
  line: RequestQueue | null,
  now: Nanoseconds,
  current: boolean,
): void {
  for (let at = 0; at < children.length; at += 1) {
    const since = line?.waiting[at];
    if (since === undefined) continue;
    const shade = current && since === now ? `pill o${shadeOf(0)} new` : `pill o${shadeOf(now - since)}`;
    if (shades[at] === shade) continue;
    shades[at] = shade;
    children[at]?.setAttribute('class', shade);
  }
}

/** Adds or removes boxes until the group has `count`. @returns whether their number has changed */
function resize(group: SVGGElement, count: number, className: string): boolean {
  if (group.children.length === count) return false;
  while (group.children.length > count) group.lastElementChild?.remove();
  while (group.children.length < count) {
    const child = document.createElementNS('http://www.w3.org/2000/svg', 'rect');
    child.setAttribute('class', className);
    group.append(child);
  }
  return true;
}

function write(text: SVGTextElement, words: string, x: number, y: number, anchor: 'start' | 'end'): void {
  if (text.textContent !== words) text.textContent = words;
  put(text, 'x', x.toFixed(1));
  put(text, 'y', y.toFixed(1));
  put(text, 'text-anchor', anchor);
}

function place(rect: Element, x: number, y: number, width: number, height: number): void {
  put(rect, 'x', x.toFixed(1));
  put(rect, 'y', y.toFixed(1));
  put(rect, 'width', width.toFixed(1));
  put(rect, 'height', height.toFixed(1));
}

/** Sets an attribute only if its value has changed. */
function put(element: Element, name: string, value: string): void {
  if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}
