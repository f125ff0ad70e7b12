import type { Frame, TornPacket } from '../../run/state/types.ts';
import { TORN_FOR } from '../../run/frames/flights.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { glyphOf, marksOf } from '../../base/protocols/appearance.ts';
import { isHeld, isWaiting, type PacketId } from '../../../workers/core/model/packet.ts';
import { positionBeforeCut } from './position-before-cut.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import type { ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import { drawBar, drawBatch, keyOf, type PacketBatch } from './batches.ts';
import { burstSpreader, freerSide, type Shift } from './bursts.ts';
import type { Colours } from './colours.ts';
import type { Density } from './density.ts';
import type { mountPacketLabels } from './packet-labels.ts';
import { GLYPHS_MAX, labelsAll } from '../layout/detail.ts';
import {
  angleAt,
  distance,
  lengthOf,
  nearestOn,
  pointAt,
  straightCurve,
  type Box,
  type Point,
} from '../layout/geometry.ts';
import { carriedOf, outline } from './glyphs.ts';
import { isRedundant } from '../scene/version-spread.ts';
import type { LinkMark, Scene } from '../scene/scene.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';
import { scaleOf } from '../../base/ui/scale.ts';

/** A packet's drawn position, for hit testing. A packet drawn as a bar also has a `tail`. */
export type PacketPlace = { readonly packet: PacketId; readonly x: number; readonly y: number; readonly tail?: Point };

export type PacketLayer = {
  resize(width: number, height: number): void;
  draw(frame: Frame, scene: Scene, colours: Colours, options: PacketOptions): void;
  /** The packet nearest to a point, if one is within `reach` px of it. */
  at(point: Point, reach: number): PacketPlace | null;
  placeOf(packet: PacketId): PacketPlace | null;
};

/** With more torn packets than this, they are not drawn as halves. */
const TORN_MAX = 80;
export type PacketOptions = {
  readonly selected: PacketId | null;
  /** Reduced motion: packets do not move, and a thin line shows where each comes from. */
  readonly still: boolean;
  /** Finds the view of a node's process, which shows whether a message is redundant there. */
  readonly viewOf: (node: NodeId, process: string) => ProcessView | undefined;
  /** The packet held by the pointer, drawn there instead of on its link. */
  readonly held: { readonly packet: PacketId; readonly at: Point } | null;
  /** Links that are being dragged. */
  readonly lifted: ReadonlySet<LinkId>;
  /** The packets that match the filter; all others are dimmed. Null without a filter. */
  readonly matching: ReadonlySet<PacketId> | null;
  /** With more packets than this, none carries its name. */
  readonly namedMax: number;
  /** The words on the stage. Packets pass behind them, and their names keep off. */
  readonly taken: readonly Box[];
};

/** The opacity that packets lose behind words. */
const HIDDEN_BY = 0.88;
/** The opacity that packets lose when they do not match the filter. */
const DIMMED_BY = 0.72;
const EVERYWHERE: Box = { x: 0, y: 0, halfWidth: 1e5, halfHeight: 1e5 };

/** The radius of the ring around a held packet, in radii of its glyph. */
const HELD_RING = 1.6;

/** A packet longer than this on its link is drawn as a bar (px). */
const BAR_MIN = 2;

/** @param moving the layer of links that are being dragged */
export function mountPackets(canvas: HTMLCanvasElement, moving: SVGSVGElement, redraw: () => void): PacketLayer {
  // A software canvas: it draws a few hundred small shapes at once, whereas a GPU that is emulated in software takes a
  // hundred times as long.
  const context = canvas.getContext('2d', { willReadFrequently: true });
  let places: PacketPlace[] = [];
  let size = { width: 0, height: 0, ratio: 1 };
  let blank = true;
  let density: Density | null = null;
  let loading: Promise<void> | undefined;
  const loadDensity = async (): Promise<void> => {
    density = (await importWithRetry(() => import('./density.ts'))).mountDensity(canvas, moving);
    redraw();
  };
  let drawLabels: ReturnType<typeof mountPacketLabels> | undefined;
  let loadingLabels: Promise<void> | undefined;
  const loadLabels = async (): Promise<void> => {
    drawLabels = (await importWithRetry(() => import('./packet-labels.ts'))).mountPacketLabels(context!);
    redraw();
  };
  const label: PacketLayer['draw'] = (frame, scene, colours, options) => {
    if (places.length === 0 || places.length > options.namedMax) return;
    loadingLabels ??= loadLabels();
    const named = frame.flights.filter(({ packet }) => options.matching?.has(packet) ?? true);
    const taken = [...options.taken, ...(scene.detail === 'dot' ? [] : scene.nodes.map(({ box }) => box))];
    drawLabels?.(named, places, scene.glyphRadius, { ...size, taken }, colours);
  };

  return {
    resize(width, height) {
      const ratio = Math.min(2, window.devicePixelRatio || 1) * scaleOf(canvas);
      size = { width, height, ratio };
      density?.leave();
      canvas.width = Math.round(width * ratio);
      canvas.height = Math.round(height * ratio);
    },
    draw(frame, scene, colours, options) {
      places = [];
      const dense = frame.flights.length > GLYPHS_MAX;
      const alone = frame.torn.length === 0 && !options.held;
      const wasBlank = blank;
      blank = alone && frame.flights.length === 0;
      if (dense) loading ??= loadDensity();
      else density?.leave();
      // Leave an unchanged canvas alone: the browser copies one that was drawn on, even with the same result.
      if (
        !context ||
        (blank && wasBlank) ||
        (dense && density?.rests(frame.flights, scene, colours, options.lifted, alone))
      ) {
        return;
      }
      context.setTransform(size.ratio, 0, 0, size.ratio, 0, 0);
      context.clearRect(0, 0, size.width, size.height);
      if (dense) density?.paint(context, colours);
      else places = drawFiltered(context, frame, scene, colours, options);
      drawTorn(context, frame.torn, scene, colours);
      const boxedNodes = labelsAll(scene.detail) ? scene.nodes.flatMap(({ box, round }) => (round ? [] : box)) : [];
      for (const box of [...options.taken, ...boxedNodes]) fadeBox(context, box, HIDDEN_BY);
      label(frame, scene, colours, options);
      if (options.held) drawHeld(context, options.held.at, scene.glyphRadius * HELD_RING, colours.cut);
      const chosen = options.selected === null ? undefined : places.find((place) => place.packet === options.selected);
      if (chosen) drawRing(context, chosen, scene.glyphRadius * 1.9, colours.ink);
    },
    at: (point, reach) => nearestPlace(places, point, reach),
    placeOf: (packet) => places.find((place) => place.packet === packet) ?? null,
  };
}

function fadeBox(context: CanvasRenderingContext2D, { x, y, halfWidth, halfHeight }: Box, by: number): void {
  context.save();
  context.globalCompositeOperation = 'destination-out';
  context.globalAlpha = by;
  context.fillRect(x - halfWidth, y - halfHeight, 2 * halfWidth, 2 * halfHeight);
  context.restore();
}

/** Packets that a filter leaves out are drawn first, and then paled. */
function drawFiltered(
  context: CanvasRenderingContext2D,
  frame: Frame,
  scene: Scene,
  colours: Colours,
  options: PacketOptions,
): PacketPlace[] {
  const { matching } = options;
  if (!matching) return drawGlyphs(context, frame, scene, colours, options);
  const [shown, others] = [true, false].map((wanted) => ({
    ...frame,
    flights: frame.flights.filter(({ packet }) => matching.has(packet) === wanted),
  }));
  const behind = drawGlyphs(context, others!, scene, colours, options);
  fadeBox(context, EVERYWHERE, DIMMED_BY);
  return [...behind, ...drawGlyphs(context, shown!, scene, colours, options)];
}

/** The place nearest to a point within reach. */
export function nearestPlace(places: readonly PacketPlace[], point: Point, reach: number): PacketPlace | null {
  let found: PacketPlace | null = null;
  let least = reach;
  for (const place of places) {
    const away = place.tail ? nearestOn(straightCurve(place, place.tail), point).distance : distance(place, point);
    if (away <= least) {
      least = away;
      found = place;
    }
  }
  return found;
}

/**
 * Maps a fraction of a hop to a fraction of its link's curve: from rim to rim, so that no glyph covers a node, and no
 * farther than the tail of the queue at the link's end.
 */
function onCurve(link: LinkMark, from: NodeId, fraction: number, radius: number): number {
  const { curve, line } = link;
  const inset = Math.min(0.4, (HELD_RING * radius) / (distance(curve.from, curve.to) + 1));
  const along = inset + (1 - 2 * inset) * fraction;
  if (link.spec.ends[0] !== from) return 1 - along;
  return line && line.at !== from ? Math.min(along * line.until, line.tail - inset) : along;
}

/** The position of a packet at a fraction of its hop. */
export function placeOfHop(link: LinkMark, from: NodeId, fraction: number, radius: number): Point {
  return placeOn(link, from, onCurve(link, from, fraction, radius));
}

/** The number of points that approximate a path along a curved link. */
const WAY_STEPS = 40;

/** The path along a link between two fractions of a hop, ending where the packet is drawn. */
function flightPathOf(
  link: LinkMark,
  from: NodeId,
  start: number,
  end: number,
  radius: number,
  last: Point,
): readonly Point[] {
  const steps = link.curve.straight ? 1 : WAY_STEPS;
  return [
    ...Array.from({ length: steps }, (_, at) => placeOfHop(link, from, start + ((end - start) * at) / steps, radius)),
    last,
  ];
}

/** A packet's position on its link. A packet that leaves a server passes above the server's queue. */
function placeOn(link: LinkMark, from: NodeId, along: number): Point {
  const { x, y } = pointAt(link.curve, along);
  const { line } = link;
  return line?.at === from ? { x, y: y - line.above * Math.min(1, along / line.until) } : { x, y };
}

function drawGlyphs(
  context: CanvasRenderingContext2D,
  frame: Frame,
  scene: Scene,
  colours: Colours,
  { still, held, viewOf }: PacketOptions,
): PacketPlace[] {
  const radius = scene.glyphRadius;
  const { time } = frame.playhead;
  const places: PacketPlace[] = [];
  const batches = new Map<string, PacketBatch>();
  const heldAt: Point[] = [];
  const shiftOf = shifter(scene);
  const cuts = frame.links.filter(({ state }) => state.cut.some((at) => at !== null));
  for (const flight of frame.flights) {
    const link = scene.link(flight.flight.link);
    if (!link) continue;
    const { from, to } = flight.flight;
    const glyph = glyphOf(flight.message, flight.process);
    const marks = marksOf(flight.message, flight.process);
    const copy = isCopy(flight.packet);
    const redundant = isRedundant(carriedOf(flight.process, flight.message), viewOf(to, flight.process));
    const [come, waiting] = [positionBeforeCut(flight.flight, time, cuts), isWaiting(flight.flight, time)];
    const head = onCurve(link, from, come.head, radius);
    const onLink = placeOn(link, from, head);
    const reversed = link.spec.ends[0] !== from;
    const angle = angleAt(link.curve, head) + (reversed ? Math.PI : 0);
    const start = reversed ? link.curve.to : link.curve.from;
    const tail = placeOfHop(link, from, come.tail, radius);
    const inHand = held?.packet === flight.packet ? held.at : null;
    const length = waiting || inHand ? 0 : distance(onLink, tail);
    const { back, aside } = shiftOf(flight.flight, waiting, length > BAR_MIN, distance(onLink, start));
    const { x, y } = inHand ?? {
      x: onLink.x - Math.cos(angle) * back - Math.sin(angle) * aside,
      y: onLink.y - Math.sin(angle) * back + Math.cos(angle) * aside,
    };
    if (length > BAR_MIN) {
      drawBar(context, flightPathOf(link, from, come.tail, come.head, radius, { x, y }), colours[glyph.hue], radius);
    }
    const key = keyOf(glyph, marks, redundant, copy);
    const batch = getOrInsert(batches, key, () => ({ glyph, marks, redundant, copy, spots: [] }));
    const comet = still || aside !== 0 || back !== 0 ? 0 : Math.min(radius * 3.5, distance({ x, y }, start));
    batch.spots.push({
      x,
      y,
      angle,
      comet,
      way: still ? [start, ...flightPathOf(link, from, 0, come.head, radius, { x, y }).slice(1)] : null,
    });
    places.push(drawnAt(flight.packet, { x, y }, tail, length));
    // A frozen node shows by itself why packets wait at it.
    if (isHeld(flight.flight, time) && come.head < 1) heldAt.push({ x, y });
  }
  for (const batch of batches.values()) drawBatch(context, batch, colours, radius);
  for (const place of heldAt) drawHeld(context, place, radius * HELD_RING, colours.cut);
  return places;
}

type Shifter = (
  hop: { readonly link: LinkId; readonly from: NodeId },
  isQueued: boolean,
  isBar: boolean,
  travelled: number,
) => Shift;

/** Moves the packets of one frame off their links where they would lie on each other. */
function shifter(scene: Scene): Shifter {
  const waitingAt = new Map<string, number>();
  // Only a lone link has room for a burst beside it.
  const spread = scene.links.length === 1 && !scene.lanes ? burstSpreader(2 * scene.glyphRadius) : null;
  return ({ link, from }, isQueued, isBar, travelled) => {
    if (!isQueued) return spread && !isBar ? spread(from, travelled) : { back: 0, aside: 0 };
    // Packets in the transmit queue are drawn one behind the other, beside the link's start.
    const line = `${link} ${from}`;
    const before = waitingAt.get(line) ?? 0;
    waitingAt.set(line, before + 1);
    if (scene.lanes || spread) return { back: 0, aside: asideInLine(before, scene.glyphRadius, scene, from) };
    // In a mesh the next link is near, so a waiting packet still touches its own.
    const step = Math.min(2 * scene.glyphRadius + 2, lengthOf(scene.link(link)!.curve) / (3 * IN_LINE));
    const side = scene.links.length > SIDES_MAX ? 1 : freerSide(scene.links, link, from);
    return { back: -step * Math.min(before, IN_LINE - 1), aside: (side * scene.glyphRadius) / 2 };
  };
}

/** With more links than this, finding the freer side of each takes too long. */
const SIDES_MAX = 60;

/** Beyond this many packets in a transmit queue, the glyphs overlap. */
const IN_LINE = 7;

/**
 * The offset from its link of a queued packet with `before` packets ahead. It stays within the node's extent, since
 * its words or the next lane are near (px).
 */
function asideInLine(before: number, radius: number, scene: Scene, from: NodeId): number {
  const place = (radius + 2) * Math.min(before + 1, IN_LINE);
  return Math.min(place, Math.max(radius, scene.node(from)!.box.halfHeight - radius));
}

function drawnAt(packet: PacketId, { x, y }: Point, tail: Point, length: number): PacketPlace {
  return length > BAR_MIN ? { packet, x, y, tail } : { packet, x, y };
}

/** Whether a packet is a duplicate, whose id ends in two numbers. */
export function isCopy(packet: PacketId): boolean {
  return /\.\d+\.\d+$/.test(packet);
}

/** The line along which a glyph tears. */
const tear = [
  [0.4, -3],
  [-0.08, -0.15],
  [0.1, -0.02],
  [0.03, 0.2],
  [-0.4, 3],
] as const;

/** The two halves of a torn glyph: each one's clip area, offset and rotation. */
const halves = [
  {
    edge: [[-3, -3], ...tear, [-3, 3]],
    x: -0.24,
    y: -0.12,
    turn: -0.12,
  },
  {
    edge: [[3, -3], ...tear, [3, 3]],
    x: 0.24,
    y: 0.14,
    turn: 0.14,
  },
] as const;

function drawTorn(
  context: CanvasRenderingContext2D,
  torn: readonly TornPacket[],
  scene: Scene,
  colours: Colours,
): void {
  const radius = scene.glyphRadius;
  for (const packet of torn.slice(0, TORN_MAX)) {
    const link = scene.link(packet.link);
    if (!link || packet.age > TORN_FOR) continue;
    const { x, y } = placeOfHop(link, packet.from, packet.position, radius);
    const glyph = glyphOf(packet.message, packet.process);
    const gone = packet.age / TORN_FOR;
    for (const half of halves) {
      context.save();
      context.globalAlpha = 0.9 * (1 - gone);
      context.translate(x + half.x * radius * (1 + gone * 2), y + half.y * radius * (1 + gone * 2));
      context.rotate(half.turn * (1 + gone));
      context.beginPath();
      half.edge.forEach(([px, py], at) =>
        at === 0 ? context.moveTo(px * radius, py * radius) : context.lineTo(px * radius, py * radius),
      );
      context.clip();
      context.beginPath();
      outline(context, glyph.shape, 0, 0, radius, 0);
      context.fillStyle = colours[glyph.hue];
      context.strokeStyle = colours[glyph.hue];
      context.lineWidth = 1.75;
      if (glyph.hollow) context.stroke();
      else context.fill();
      context.restore();
    }
  }
}

/** Draws an arc in the colour of interventions around the held packet. */
function drawHeld(context: CanvasRenderingContext2D, { x, y }: Point, radius: number, cut: string): void {
  context.strokeStyle = cut;
  context.lineWidth = 1.75;
  context.lineCap = 'round';
  context.beginPath();
  context.arc(x, y, radius, -Math.PI / 2, Math.PI * 0.9);
  context.stroke();
}

function drawRing(context: CanvasRenderingContext2D, { x, y }: Point, radius: number, ink: string): void {
  context.strokeStyle = ink;
  context.lineWidth = 1.75;
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.stroke();
}
