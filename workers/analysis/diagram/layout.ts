/** Places the parts of a system in layers along its calls, for the editor, the stage and the report. */
import { Graph, layout, type GraphLabel } from '@dagrejs/dagre';
import type { PartPositions } from '../../core/model/part-positions.ts';
import { lookUp, nameInRegion } from '../../core/util/names.ts';
import { enclose, GRID, isNear, snap, type Box, type Point } from './boxes.ts';

/** Requests or messages travel `from` one part `to` another. */
export type Call = { readonly from: string; readonly to: string; readonly kind: string };

export type SystemGraph = {
  readonly parts: readonly {
    readonly name: string;
    readonly count: number;
    readonly regions: readonly (string | null)[];
  }[];
  readonly regions: readonly string[];
  readonly calls: readonly Call[];
};

/** The layers have a card for each region of a part, `api/eu`, and the diagram one for all. An empty region holds a card whose `part` is empty. */
export type Card = Box & { readonly id: string; readonly part: string; readonly region: string | null };

/** The least distance between two cards, which lets an arrow pass. */
const CLEARANCE = 2 * GRID;
const ARROW_KINDS = ['calls', 'publishes', 'consumes', 'connects'] as const;
const NAME_LENGTH_MAX = 15;

/** @param endsOf the ends of a part's arrows of one kind, each with its topic or endpoint: `bus/orders` */
export function listCalls(part: string, endsOf: (kind: (typeof ARROW_KINDS)[number]) => readonly string[]): Call[] {
  return ARROW_KINDS.flatMap((kind) =>
    [...new Set(endsOf(kind).map((end) => end.split('/')[0]!))].map((other) =>
      kind === 'consumes' ? { from: other, to: part, kind } : { from: part, to: other, kind },
    ),
  );
}

/** A long name takes two lines, if it has a hyphen or the like. */
export function wrapName(name: string): string[] {
  const breaks = [...name.matchAll(/[-_.]/g)].map(({ index }) => index + 1);
  const [at] = breaks.sort((a, b) => Math.abs(2 * a - name.length) - Math.abs(2 * b - name.length));
  return at && name.length > NAME_LENGTH_MAX ? [name.slice(0, at), name.slice(at)] : [name];
}

/** The width of a name at 14 px, rounded up. */
function measure(name: string): number {
  const count = (letters: RegExp): number => name.match(letters)?.length ?? 0;
  return 8.6 * name.length + 5.4 * count(/[mwMW⺀-\uffff]/g) + 1.5 * count(/[A-Z]/g) - 3.5 * count(/[fijlrt.]/g);
}

function makeCard(part: string, region: string | null, count: number): Card {
  const text = Math.max(...wrapName(part || region!).map(measure)) + (count > 1 ? 12 + 8 * `${count}`.length : 0);
  return {
    id: nameInRegion(part, region),
    part,
    region,
    x: 0,
    y: 0,
    width: Math.max(100, snap(40 + text)),
    height: 60,
  };
}

/** The arrows of the calls. Between two parts that are both in several regions, one arrow is drawn in each region. */
export function joinCards(cards: readonly Card[], calls: readonly Call[]) {
  const isAlone = (card: Card, others: readonly Card[]) => others.every(({ region }) => region !== card.region);
  return calls.flatMap((call) => {
    const [starts = [], ends = []] = [call.from, call.to].map((name) => cards.filter(({ part }) => part === name));
    return starts
      .flatMap((start) => ends.map((end) => ({ ...call, start, end })))
      .filter(({ start, end }) => start.region === end.region || isAlone(start, ends) || isAlone(end, starts))
      .filter(({ start, end }) => start !== end);
  });
}

export function listFrames(cards: readonly Card[]): (Box & { readonly region: string })[] {
  return [...new Set(cards.flatMap(({ region }) => region ?? []))].map((region) => {
    const { x, y, width, height } = enclose(cards.filter((card) => card.region === region));
    return { region, x: x - 15, y: y - 35, width: width + 30, height: height + 50 };
  });
}

/** Dagre's result depends much on the order of its input and on its alignment. */
type Variant = { readonly rotation: number; readonly options: GraphLabel };

function listCards({ parts, regions, calls }: SystemGraph): Card[] {
  const cards = [
    ...parts.flatMap(({ name, count, regions: own }) =>
      (own.length > 0 ? own : [null]).map((region) => makeCard(name, region, count)),
    ),
    ...regions.flatMap((region) =>
      parts.some((part) => part.regions.includes(region)) ? [] : makeCard('', region, 0),
    ),
  ];
  // Dagre breaks a cycle where its search closes it, so the search has to begin at the clients.
  const isCalled = ({ part }: Card): number => Number(calls.some(({ to }) => to === part));
  return cards.sort((a, b) => isCalled(a) - isCalled(b));
}

/** @returns dagre's graph, whose nodes are named by the indexes of the cards */
function runDagre(
  cards: readonly Card[],
  { regions, calls }: SystemGraph,
  { rotation, options }: Variant,
  downward = false,
) {
  const hasRegions = regions.length > 0;
  const graph = new Graph({ compound: true });
  graph.setGraph({
    rankdir: downward ? 'TB' : 'LR',
    ranksep: 40,
    nodesep: 20,
    edgesep: hasRegions ? 30 : 10,
    ...options,
  });
  // Dagre keeps its nodes in plain objects, so a user's names cannot be their keys.
  for (const [at, { width, height, region }] of cards.entries()) {
    graph.setNode(`${at}`, { width, height });
    if (region !== null) graph.setNode(`region ${region}`, {}).setParent(`${at}`, `region ${region}`);
  }
  const arrows = joinCards(cards, calls).sort((a, b) => cards.indexOf(b.end) - cards.indexOf(a.end));
  for (const { start, end } of [...arrows.splice(rotation * arrows.length), ...arrows]) {
    // Arrows that meet at a card need tracks of their own before it.
    const room = calls.filter(({ to }) => to === end.part).length > 1 ? 3 * GRID : 0;
    const label = { width: 1, height: 1, [downward ? 'height' : 'width']: room, labelpos: 'c' };
    graph.setEdge(`${cards.indexOf(start)}`, `${cards.indexOf(end)}`, label);
  }
  if (cards.length > 0) layout(graph);
  return graph;
}

function placeOnGrid(system: SystemGraph, variant: Variant, downward: boolean): Card[] {
  const cards = listCards(system);
  const graph = runDagre(cards, system, variant, downward);
  const centres = cards.map((_card, at): Point => graph.node(`${at}`));
  return cards.map((card, at) => {
    const { x, y } = centres[at]!;
    const aligned = downward ? [card] : cards.filter((_card, other) => centres[other]!.x === x);
    return { ...card, x: snap(x - enclose(aligned).width / 2), y: snap(y - card.height / 2) };
  });
}

const VARIANTS = [0, 0.25, 0.5, 0.75].flatMap((rotation) =>
  ([{}, { align: 'UL' }, { align: 'DR' }] as const).map((options): Variant => ({ rotation, options })),
);
/** A smaller system is best centred, and a larger one would take too long. */
const PARTS_COMPARED = { min: 10, max: 40 };
/** The largest diagram that a laptop shows with text of 12 px. */
const ROOM = { width: 1060, height: 620 };

/** The variant that is low and has straight arrows. Counts are left out, so that a new count rearranges nothing. */
function chooseVariant(graph: SystemGraph): Variant {
  const parts = graph.parts.map((part) => ({ ...part, count: 1 }));
  if (parts.length < PARTS_COMPARED.min || parts.length > PARTS_COMPARED.max) return VARIANTS[0]!;
  const costs = VARIANTS.map((variant) => {
    const cards = placeOnGrid({ ...graph, parts }, variant, false);
    const rise = joinCards(cards, graph.calls).reduce((sum, { start, end }) => sum + Math.abs(start.y - end.y), 0);
    return rise + 10 * Math.max(ROOM.height, enclose(cards).height);
  });
  return VARIANTS[costs.indexOf(Math.min(...costs))]!;
}

/** In a diagram that is too wide, the chain of single parts at its entry runs downward. */
function foldEntry(cards: readonly Card[], length = 1): readonly Card[] {
  const layers = [...new Set(cards.map(({ x }) => x))].sort((a, b) => a - b);
  const [chain = [], next = []] = layers.map((x) => cards.filter((card) => card.x === x));
  const mayFold =
    chain.length === length && [1, 2].includes(next.length) && cards.every(({ region }) => region === null);
  if (!mayFold || enclose(cards).width <= ROOM.width) return cards;
  const [from, to] = [enclose(chain), enclose(next)];
  const rise = from.y + from.height + 4 * GRID - to.y;
  return foldEntry(
    cards.map((card) => (chain.includes(card) ? { ...card, x: to.x, y: card.y - rise } : card)),
    length + 1,
  );
}

type Layers = { readonly variant: Variant; readonly cards: readonly Card[] };

/** The page asks again at each move and each edit. */
let latest: (Layers & { readonly key: string }) | undefined;

export function placeInLayers(graph: SystemGraph, downward = false): Layers {
  const key = JSON.stringify([graph, downward]);
  if (latest?.key !== key) {
    const variant = chooseVariant(graph);
    latest = { key, variant, cards: placeOnGrid(graph, variant, downward) };
  }
  return latest;
}

/** A card as high as its nodes. `passages` are the points at which its arrows pass other layers. */
export type Stack = Card & { readonly passages: readonly (Point & { readonly ends: readonly string[] })[] };

/** The cards of `placeInLayers` in the same layers and order, with other heights, between y = 0 and `room`. */
export function placeStacks(system: SystemGraph, layers: Layers, heights: readonly number[], room: number): Stack[] {
  const cards = layers.cards.map((card, at) => ({ ...card, height: heights[at]! }));
  const [{ rotation, options }, hasRegions] = [layers.variant, system.regions.length > 0];
  const graph = runDagre(cards, system, {
    rotation,
    options: { ...options, nodesep: 0, edgesep: hasRegions ? 20 : 8 },
  });
  const boxes = cards.map((card, at) => {
    const { x, y }: Point = graph.node(`${at}`);
    return { ...card, x, y: y - card.height / 2 };
  });
  const passages = graph.edges().flatMap(({ v, w }) => {
    const { points }: { points: Point[] } = graph.edge(v, w);
    const ends = [v, w].map((at) => cards[Number(at)]!.id);
    return points
      .slice(1, -1)
      .flatMap((point) => (boxes.some(({ x }) => x === point.x) ? { ...point, ends, height: 0 } : []));
  });
  const all = enclose([...boxes, ...passages]);
  // Each layer is moved and shrunk no more than it must be. Regions span layers, so with them all layers move as one.
  const fit = <Shape extends Omit<Box, 'width'>>(shape: Shape): Shape => {
    const layer = hasRegions ? all : enclose([...boxes, ...passages].filter(({ x }) => x === shape.x));
    const scale = Math.min(1, room / layer.height);
    const top = Math.max(0, Math.min(room - layer.height, layer.y - all.y + (room - all.height) / 2));
    return { ...shape, y: top + (shape.y - layer.y) * scale, height: shape.height * scale };
  };
  return boxes.map((box) => ({ ...fit(box), passages: passages.filter(({ ends }) => ends.includes(box.id)).map(fit) }));
}

/** Whether a card keeps clear of the others, and no region's frame would hold a stranger. */
function hasRoom(card: Card, others: readonly Card[]): boolean {
  if (others.some((other) => isNear(card, other, CLEARANCE))) return false;
  const frames = listFrames([card, ...others]);
  const own = frames.find(({ region }) => region === card.region) ?? card;
  const strangers = [...frames, ...others].filter(({ region }) => region !== card.region);
  return !strangers.some((other) => isNear(own, other, 5));
}

const STEPS = Array.from({ length: 81 }, (_, at) => (40 - at) * GRID);
/** The nearest first. Up and down count less, since they keep a card in its layer. */
const OFFSETS = STEPS.flatMap((x) => STEPS.map((y) => ({ x, y, far: 4 * Math.abs(x) + Math.abs(y) }))).sort(
  (a, b) => a.far - b.far,
);

/** Puts one card after the other at the nearest place with room. @returns null if there is none nearby */
export function separate(cards: readonly Card[]): Card[] | null {
  const placed: Card[] = [];
  for (const card of cards) {
    const shifted = ({ x, y }: Point): Card => ({ ...card, x: snap(card.x) + x, y: snap(card.y) + y });
    const offset = OFFSETS.find((each) => hasRoom(shifted(each), placed));
    if (!offset) return null;
    placed.push(shifted(offset));
  }
  return placed;
}

/** A part that spans regions stands in no frame, so only the regions with parts of their own have one, and empty ones. */
function withOneCardEach({ parts, regions, calls }: SystemGraph): SystemGraph {
  const isFramed = (region: string): boolean => {
    const members = parts.filter((part) => part.regions.includes(region));
    return members.length === 0 || members.some((part) => part.regions.length === 1);
  };
  return {
    parts: parts.map((part) => (part.regions.length > 1 ? { ...part, regions: [] } : part)),
    regions: regions.filter(isFramed),
    calls,
  };
}

/** A file may have a position for each region of a part. Its one card takes the first. */
function withPartsPositions({ parts }: SystemGraph, positions: PartPositions): PartPositions {
  const taken = parts.flatMap(({ name, regions }) => {
    const [first] =
      regions.length > 1
        ? regions.flatMap((each) => [lookUp(positions, nameInRegion(name, each))]).filter(Boolean)
        : [];
    return first ? [[name, first] as const] : [];
  });
  return { ...Object.fromEntries(taken), ...positions };
}

/**
 * Cards with a position stay there. Each of the others stands to a neighbour as it does in the layers.
 * @param downward the calls run from top to bottom, as on a phone
 */
export function placeCards(system: SystemGraph, chosen: PartPositions = {}, downward = false): Card[] {
  const [graph, positions] = [withOneCardEach(system), withPartsPositions(system, chosen)];
  const { cards } = placeInLayers(graph, downward);
  const layered = downward ? cards : foldEntry(cards);
  const fixed = layered.filter(({ id }) => lookUp(positions, id));
  const wanted = [...new Set([...fixed, ...layered])].map((card) => {
    const called = graph.calls.flatMap(({ from, to }) => (from === card.part ? to : to === card.part ? from : []));
    const closeness = (other: Card): number =>
      4 * Number(other === card) + 2 * Number(other.region === card.region) + Number(called.includes(other.part));
    const [anchor = card] = fixed.toSorted((a, b) => closeness(b) - closeness(a));
    const [x, y] = lookUp(positions, anchor.id) ?? [card.x, card.y];
    return { ...card, x: x + card.x - anchor.x, y: y + card.y - anchor.y };
  });
  const placed = separate(wanted) ?? layered;
  return layered.map((card) => placed.find(({ id }) => id === card.id)!);
}
