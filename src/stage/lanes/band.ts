/** Draws a queue of tickets as a row of cards, each with a line to its owner and a line from each watcher. */
import { select } from 'd3-selection';
import { currentLanguage, translate } from '../../base/i18n/text.ts';
import type { Frame } from '../../run/state/types.ts';
import type { Body, LabelMap } from '../labels/place.ts';
import { rimPoint, boxBetween, textWidth, type Box, type Point } from '../layout/geometry.ts';
import { labelIdOf } from '../paint/node-labels.ts';
import type { NodeMark, Scene } from '../scene/scene.ts';
import { LETTER } from './queue-cells.ts';
import { ticketLineIn, type Card, type TicketLine } from './tickets.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { addRect, addText, addPath, type Group } from '../svg.ts';
import './band.css';

/** The height of the title above the frame, the padding around a card, and a card's maximum width (px). */
const TITLE = 20;
const PAD = 6;
const CARD_MAX = 170;
/** Size of a card's number, and radius of the ring in which a watch ends (px). */
const NUMBER = 15;
const EYE = 3.5;

/** The frame around the tickets, above their owners' current positions; null without tickets. */
function frameOf({ lanes, nodes, camera }: Scene): Box | null {
  const heights = nodes.flatMap(({ kind, box }) => (kind.end ? [box.y] : []));
  if (!lanes?.band || heights.length === 0) return null;
  const { above, height } = lanes.band;
  const [left, right] = [lanes.band.left * camera.k + camera.x, lanes.band.right * camera.k + camera.x];
  const bottom = Math.min(...heights) - above;
  return boxBetween(left, bottom - height, right, bottom);
}

/** The area that labels must avoid: the frame and its title. */
export function coveredByBand(scene: Scene): readonly Box[] {
  const frame = frameOf(scene);
  return frame ? [{ ...frame, y: frame.y - TITLE / 2, halfHeight: frame.halfHeight + TITLE / 2 }] : [];
}

/** The shape at which lines to a node end: its label if that stands above it, in their way, or else the node. */
function endOf({ spec, box }: NodeMark, placement: LabelMap): Body {
  const words = placement.get(labelIdOf(spec.id))?.box;
  const isAbove = words && words.y < box.y - box.halfHeight;
  return isAbove ? { box: { ...words, x: box.x }, round: false } : { box, round: true };
}

/** @returns a function that draws a frame's tickets */
export function mountBand(svg: SVGSVGElement): (scene: Scene, frame: Frame, placement: LabelMap) => void {
  // Insert below the nodes and their labels.
  const layer = select(svg).insert<SVGGElement>('g', 'g').attr('class', 'band').attr('aria-hidden', 'true');
  let seen: { readonly nodes: Frame['nodes']; readonly line: TicketLine | null } = { nodes: [], line: null };
  let written = '';
  return (scene, { nodes }, placement) => {
    const frame = frameOf(scene);
    if (frame && seen.nodes !== nodes) seen = { nodes, line: ticketLineIn(nodes) };
    const line = frame && seen.line;
    const owners = scene.nodes.filter(({ kind }) => kind.end);
    const ends = new Map(owners.map((node) => [node.spec.id, endOf(node, placement)]));
    const key = frame ? JSON.stringify([frame, line, [...ends], currentLanguage()]) : '';
    if (key !== written) {
      layer.selectChildren().remove();
      if (frame) drawBox(layer, 'frame', frame, 10);
      if (line) drawLine(layer, line, frame, ends);
    }
    written = key;
  };
}

function drawLine(
  layer: Group,
  { title, cards, watches }: TicketLine,
  frame: Box,
  ends: ReadonlyMap<string, Body>,
): void {
  const heading = translate(runtimeKey(title.key), title.args);
  addText(layer, 'title', frame.x - frame.halfWidth + 2, frame.y - frame.halfHeight - 7, heading);
  const pitch = (2 * frame.halfWidth) / ends.size;
  const boxes = new Map(
    cards.flatMap((card) => {
      const owner = ends.get(card.owner);
      return owner
        ? [[card, { owner, box: boxOf(card, cards, { ...frame, x: owner.box.x, halfWidth: pitch / 2 }) }] as const]
        : [];
    }),
  );
  for (const [card, { box, owner }] of boxes) {
    const group = layer.append('g').attr('class', `card ${card.state}`);
    const from = { x: box.x, y: box.y + box.halfHeight };
    drawWay(group, card.isOrphan ? 'own orphan' : 'own', from, from, owner);
    drawCard(group, card, box);
  }
  for (const { node, card } of watches) {
    const watcher = ends.get(node);
    if (watcher) drawWatchMarker(layer, watcher, card && (boxes.get(card)?.box ?? null), frame, pitch);
  }
}

/**
 * Cards stay above their owners, so that nothing moves when the queue advances. The cards of one owner share its
 * position, the lowest at the right.
 */
function boxOf(card: Card, cards: readonly Card[], place: Box): Box {
  const own = cards.filter(({ owner }) => owner === card.owner);
  const half = place.halfWidth / own.length;
  return {
    x: place.x + place.halfWidth - (2 * own.indexOf(card) + 1) * half,
    y: place.y,
    halfWidth: Math.max(1, Math.min(CARD_MAX / 2, half - PAD)),
    halfHeight: place.halfHeight - PAD,
  };
}

/** @param card null if the whole queue is watched */
function drawWatchMarker(layer: Group, end: Body, card: Box | null, frame: Box, pitch: number): void {
  const watcher = end.box;
  const eye = card
    ? { x: card.x + 0.7 * card.halfWidth * Math.sign(watcher.x - card.x), y: card.y + card.halfHeight + EYE }
    : { x: watcher.x + pitch / 4, y: frame.y + frame.halfHeight + EYE };
  // A long watch line arcs over the nodes in between.
  const isLong = Math.abs(eye.x - watcher.x) > pitch;
  drawWay(
    layer,
    'watch',
    eye,
    isLong ? { x: watcher.x + (Math.sign(eye.x - watcher.x) * pitch) / 4, y: eye.y + 2 * PAD } : eye,
    end,
  );
  layer.append('circle').attr('class', 'eye').attr('cx', eye.x).attr('cy', eye.y).attr('r', EYE);
}

/** Draws a card with its full name and a bold number if there is room, otherwise with its owner and number. */
function drawCard(group: Group, { name, owner, number }: Card, box: Box): void {
  drawBox(group, '', box, 6);
  const digits = String(number);
  const room = 2 * (box.halfWidth - PAD) - textWidth(digits, NUMBER, true);
  const before = [name.slice(0, -digits.length), `${owner} `].find((text) => text.length * LETTER <= room) ?? '';
  addText(group, null, box.x, box.y + 5, before)
    .append('tspan')
    .text(digits);
}

function drawBox(group: Group, className: string, { x, y, halfWidth, halfHeight }: Box, radius: number): void {
  addRect(group, className, x - halfWidth, y - halfHeight, 2 * halfWidth, 2 * halfHeight).attr('rx', radius);
}

function drawWay(group: Group, className: string, from: Point, over: Point, { box, round }: Body): void {
  const [first, middle, last] = [from, over, rimPoint(box, over, round)].map(
    ({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`,
  );
  addPath(group, className, `M${first}Q${middle} ${last}`);
}
