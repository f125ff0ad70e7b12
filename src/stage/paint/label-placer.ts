import { defaultDirection, type LinkDirection, type NodeId } from '../../../workers/core/model/topology.ts';
import { labelsAll, wordDetailFor } from '../layout/detail.ts';
import {
  chords,
  lengthOf,
  pointAt,
  textWidth,
  type Box,
  type Point,
  type LabelOffset,
  type Size,
} from '../layout/geometry.ts';
import { isAstray, placeBeside, placeOn, type Obstacles } from './labels.ts';
import { isLegible, shortenAll } from './shortening.ts';
import { crackScale, type LinkText } from './links.ts';
import { costText } from '../scene/link-appearance.ts';
import type { Appearance } from '../scene/appearance.ts';
import { cutOf } from '../../run/frames/connection.ts';
import type { LinkMark, NodeMark, Scene } from '../scene/scene.ts';
import { AccessibleNames, type NodeWords } from '../scene/accessible-names.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { translate } from '../../base/i18n/text.ts';

/** Font size of costs (px). */
const COST_SIZE = 11;
/** Beyond this many links there is no room for their costs. */
const PRICED_MAX = 60;
/** Up to this many links show their costs even on a phone. */
const PRICED_ALWAYS = 10;

/** All labels on the sheet, and their positions. */
export type Labels = {
  readonly words: ReadonlyMap<NodeId, NodeWords>;
  readonly places: ReadonlyMap<NodeId, LabelOffset & { readonly box?: Box }>;
  /** How many times each node's label was shortened to fit. */
  readonly shortened: ReadonlyMap<NodeId, number>;
  readonly costs: readonly LinkText[];
  /** The areas occupied by nodes, texts and cracks. */
  readonly obstacles: Obstacles & Room;
};

/** The stage's size, and the areas in which no text can be read. */
type Room = Size & { readonly taken: readonly Box[] };

/** Places the labels again when they or their marks have changed. They avoid the `taken` and the `cracked` areas. */
export function labelPlacer(
  appearance: Appearance,
): (scene: Scene, version: number, size: Size, taken: readonly Box[], cracked: readonly Box[]) => Labels {
  let key = '';
  let lettering: Labels | null = null;
  const spoken = new AccessibleNames(appearance);
  return (scene, version, size, taken, cracked) => {
    const words = new Map<NodeId, NodeWords>();
    const detail = scene.lanes ? scene.detail : wordDetailFor(scene.detail, size.width, size.height);
    for (const node of labelsAll(scene.detail) ? scene.nodes : appearance.named.flatMap((id) => scene.node(id) ?? [])) {
      const said = spoken.of(node, detail);
      if (said) words.set(node.spec.id, said);
    }
    const roomy = detail === 'full' || scene.faces?.costSize || (!scene.lanes && scene.links.length <= PRICED_ALWAYS);
    const priced = roomy && scene.links.length <= PRICED_MAX ? pricesOf(scene, appearance) : [];
    const nextKey = `${version}|${appearance.selectedNode ?? ''}|${lettering?.shortened.size ? appearance.named.join() : ''}|${size.width}|${size.height}|${[...words].map(([id, { text, value, block }]) => (block ? `${id}:${Object.values(block.painter.measure(text, block)).join()}:${Math.ceil(block.painter.measure(text, { ...block, isTight: true }).width / 14)}` : `${id}:${text.length}:${value.length}`)).join()}|${priced.map(({ text, strong }) => text + String(strong)).join()}|${cracksKey(scene, appearance)}|${placesKey(scene, appearance)}|${taken.map(({ x, y, halfWidth }) => `${x} ${y} ${halfWidth}`).join()}`;
    if (lettering && nextKey === key) return { ...lettering, words: shortenAll(scene, words, lettering.shortened) };
    key = nextKey;
    lettering = write(scene, appearance, words, priced, { ...size, taken }, cracked);
    return lettering;
  };
}

type Price = { readonly link: LinkMark; readonly text: string; readonly strong: boolean };

/** The text on links: relation, cost and loss. Costs are omitted if every hop costs 1. */
function pricesOf(scene: Scene, appearance: Appearance): readonly Price[] {
  const states = scene.links.flatMap((link) => {
    const state = appearance.linkAt(link.spec.id)?.state;
    return state ? [{ link, state }] : [];
  });
  const allAlike = states.every(({ state }) => state.directions.every((direction) => direction.cost === 1));
  const hasRegions = scene.nodes.some(({ spec }) => spec.region);
  const prices = states.flatMap(({ link, state }) => {
    // A cut link shows no cost, and the link being tried shows its cost in the sum.
    if (cutOf(state)?.oneWay === null || appearance.search?.classOfLink(link.spec.id) === 'trying') return [];
    const loss = Math.max(...state.directions.map((direction) => direction.loss));
    const parts = [
      appearance.relationOn(link.spec),
      appearance.search?.sumOf(link.spec, state.directions) ??
        (allAlike ? '' : costText(state.directions.map((direction) => direction.cost))),
      appearance.attention.showsLatency && !appearance.search ? latencyText(state.directions, hasRegions) : '',
      loss > 0 ? translate('stage.link.loss', { percent: Number((loss * 100).toPrecision(3)) }) : '',
    ];
    // Separate with a bar: the link shows through a middle dot's halo, so "4 · 20 ms" would read as a range.
    const text = parts.filter((part) => part !== '').join(' | ');
    return text ? [{ link, text, strong: appearance.isOnWay(link.spec.id) }] : [];
  });
  return hasRegions ? withoutRepeats(scene, prices) : prices;
}

/** If all links between two regions have the same text, only the first and the last show it, to avoid clutter. */
function withoutRepeats({ nodes }: Scene, prices: readonly Price[]): readonly Price[] {
  const regions = new Map(nodes.map(({ spec }) => [spec.id, spec.region]));
  const pairs = new Map<string, Price[]>();
  for (const price of prices) {
    const [from, to] = price.link.spec.ends.map((end) => regions.get(end) ?? end).sort();
    const key = JSON.stringify(from === to ? price.link.spec.id : [from, to]);
    pairs.set(key, [...(pairs.get(key) ?? []), price]);
  }
  return [...pairs.values()].flatMap((all) =>
    all.every(({ text }) => text === all[0]!.text) ? [...new Set([all[0]!, all.at(-1)!])] : all,
  );
}

/**
 * `80 ms`, `20–50 ms` with jitter, or `80 ms / 5 ms` if the directions differ. The default is omitted, except among
 * regions: there an unlabelled link would seem to have the label of a long link that crosses it.
 */
function latencyText(directions: readonly LinkDirection[], hasRegions: boolean): string {
  if (!hasRegions && directions.every(({ latency }) => latency === defaultDirection.latency)) return '';
  const spans = directions.map(({ latency, jitter }) => {
    const [least, most] = [formatDuration(latency), formatDuration(latency + jitter)];
    // A common unit is written once.
    return least === most ? least : `${least}–${most}`.replace(/(\s\S+)(–.*\1)$/, '$2');
  });
  return [...new Set(spans)].join(' / ');
}

function cracksKey(scene: Scene, appearance: Appearance): string {
  return !labelsAll(scene.detail) || scene.links.length > 400
    ? ''
    : scene.links.map(({ spec }) => appearance.linkAt(spec.id)?.state.cut.join() ?? '').join(';');
}

function placesKey(scene: Scene, appearance: Appearance): string {
  return labelsAll(scene.detail) ? scene.nodes.map((node) => placesOf(node, appearance).length).join('') : '';
}

function write(
  scene: Scene,
  appearance: Appearance,
  words: ReadonlyMap<NodeId, NodeWords>,
  priced: readonly Price[],
  room: Room,
  cracked: readonly Box[],
): Labels {
  if (!labelsAll(scene.detail)) return writeFew(scene, words, room);
  const segments = scene.links.flatMap(segmentsOf);
  const boxes = [
    ...scene.nodes.map((node) => padded(node.box, 3)),
    ...scene.nodes.flatMap((node) => placesOf(node, appearance)),
    ...cracks(scene, appearance),
    ...cracked,
    ...room.taken,
  ];
  const place = (first: readonly string[]) =>
    placeWords(scene, words, first, appearance.selectedNode, { boxes, segments, ...room });
  const usual = place([]);
  const isNameMissing = appearance.named.some(
    (id) => words.has(id) && !scene.node(id)!.inside && !usual.places.has(id),
  );
  const { places, shortened } = isNameMissing ? place(appearance.named) : usual;
  const written = [...places.values()].map(({ box }) => box);
  const size = scene.faces?.costSize ?? COST_SIZE;
  const spots = placeOn(
    priced.map(({ link, text }) => ({
      curve: link.curve,
      length: lengthOf(link.curve),
      width: textWidth(text, size),
      // On another link a cost would be read as that link's.
      others: scene.links.filter((other) => other !== link).flatMap(segmentsOf),
    })),
    { boxes: [...boxes, ...written], segments: [], ...room },
  );
  // A cost that does not fit is omitted: the link's accessible name and the inspector have it.
  const costs = priced.flatMap((price, at) =>
    isLegible(spots[at]!, scene, [...room.taken, ...written, ...spots.slice(0, at)], room)
      ? [{ ...price, size, place: spots[at]! }]
      : [],
  );
  return {
    words: shortenAll(scene, words, shortened),
    places,
    shortened,
    costs,
    obstacles: { boxes: [...boxes, ...written, ...costs.map((cost) => cost.place)], segments, ...room },
  };
}

/** After this many rounds, no label can be shortened further. */
const ROUNDS_MAX = 8;

/**
 * Places the labels beside their nodes, and repeats with shorter ones while any overlaps a node, a control or another label.
 * @param first nodes that are placed first, such as the selected one, and that always keep their labels
 */
function placeWords(
  scene: Scene,
  words: ReadonlyMap<NodeId, NodeWords>,
  first: readonly string[],
  selected: NodeId | null,
  obstacles: Obstacles & Room,
) {
  const shortened = new Map<NodeId, number>();
  const rank = (id: NodeId): number => Number(id === selected || first.includes(id));
  // Among blocks, "Down" goes on the outer side too: a dead node's lost packets lie on its inner side.
  const hasBlocks = [...words.values()].some(({ block }) => block);
  const nodes = scene.nodes.map(({ box }) => box);
  for (let round = 1; ; round++) {
    const spoken = [...shortenAll(scene, words, shortened)].toSorted(([a], [b]) => rank(b) - rank(a));
    const beside = placeBeside(
      spoken.map(([id, { text, value, block }]) => ({
        node: padded(scene.node(id)!.box, id === selected ? 5 : 0),
        width: textWidth(`${text} `, 12) + textWidth(value, 12, true),
        block: block && block.painter.measure(text, block),
        side: hasBlocks ? outward(scene.node(id)!, scene) : 'right',
        others: block ? nodes : [],
      })),
      obstacles,
    );
    const written = beside.map(({ box }) => box);
    const crowded = spoken.filter(([id, { block, value }], at) => {
      if (first.includes(id) && !scene.node(id)!.inside && value === '') return false;
      if (block?.table && isAstray(written[at]!, scene.node(id)!.box, nodes)) return true;
      return !isLegible(written[at]!, scene, [...obstacles.taken, ...written.slice(0, at)], obstacles);
    });
    if (crowded.length === 0 || round === ROUNDS_MAX) {
      return { places: new Map(spoken.map(([id], at) => [id, beside[at]!])), shortened };
    }
    for (const [id] of crowded) shortened.set(id, (shortened.get(id) ?? 0) + 1);
  }
}

/** The area right of a node that its message cells occupy, and that labels avoid (px). */
const CELLS_AREA = { halfWidth: 60, halfHeight: 20 };

function placesOf({ spec, box, outline }: NodeMark, appearance: Appearance): readonly Box[] {
  const has =
    outline !== 'frame' && appearance.nodeAt(spec.id)?.processes.some(({ view }) => view.queues !== undefined);
  return has ? [{ ...CELLS_AREA, x: box.x + box.halfWidth + 12 + CELLS_AREA.halfWidth, y: box.y }] : [];
}

/** The side of a node that faces away from the other nodes. */
function outward(node: NodeMark, { nodes }: Scene): 'left' | 'right' {
  const middle = nodes.reduce((sum, { box }) => sum + box.x, 0) / nodes.length;
  return node.box.x < middle ? 'left' : 'right';
}

/** Labels only the hovered, focused or selected nodes and those of the step: above them, ignoring overlaps. */
function writeFew(scene: Scene, words: ReadonlyMap<NodeId, NodeWords>, room: Room): Labels {
  const places = new Map<NodeId, LabelOffset>();
  for (const id of words.keys()) {
    const box = scene.node(id)?.box;
    if (box) {
      places.set(
        id,
        box.y < 40
          ? { dx: 0, dy: box.halfHeight + 16, anchor: 'middle' }
          : { dx: 0, dy: -box.halfHeight - 8, anchor: 'middle' },
      );
    }
  }
  return {
    words,
    places,
    shortened: new Map(),
    costs: [],
    obstacles: { boxes: room.taken, segments: [], ...room },
  };
}

function segmentsOf({ curve }: LinkMark): (readonly [Point, Point])[] {
  const points = chords(curve);
  return points.slice(1).map((point, at) => [points[at]!, point] as const);
}

function padded(box: Box, by: number): Box {
  return { ...box, halfWidth: box.halfWidth + by, halfHeight: box.halfHeight + by };
}

function cracks(scene: Scene, appearance: Appearance): Box[] {
  const scale = crackScale(scene);
  return scene.links.flatMap((link) => {
    const state = appearance.linkAt(link.spec.id)?.state;
    const cut = state ? cutOf(state) : null;
    if (!cut) return [];
    const place = pointAt(link.curve, cut.at);
    return [{ ...place, halfWidth: 22 * scale, halfHeight: 34 * scale }];
  });
}
