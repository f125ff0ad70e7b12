/** The words beside the nodes. Where they are shortened, the inspector and the accessible name keep the full text. */
import { weakCache } from '../../base/util/weak-cache.ts';
import { labelsAll, type Detail } from '../layout/detail.ts';
import { distance, mean, padded, type Box, type LabelOffset, type Point } from '../layout/geometry.ts';
import { AccessibleNames, type NodeWords } from '../scene/accessible-names.ts';
import type { Appearance } from '../scene/appearance.ts';
import type { BlockSize } from '../scene/block.ts';
import type { NodeMark, Scene } from '../scene/scene.ts';
import { AROUND } from './insets.ts';
import { around, measureText } from '../labels/forms.ts';
import { gapTo, withPlaces, type LabelForm, type Label, type LabelMap } from '../labels/place.ts';

/** The gaps to a node (px). A block leaves room for an outline around several nodes to pass. */
const GAPS = { line: [7, 1, 13, 26], block: [13, 1, 26] };
const HALO = 2;
const CLEARLY_NEARER = 6;

type NodeForm = LabelForm & { readonly words: NodeWords; readonly lower: number };
type NodeLabel = Omit<Label, 'forms'> & { readonly node: NodeMark; readonly forms: readonly NodeForm[] };

export const labelIdOf = (node: string): string => `node ${node}`;

export function measureWords({ text, value, block }: NodeWords, detail: Detail): BlockSize {
  if (block) return block.painter.measure(text, block);
  const size = detail === 'full' ? 12 : 11;
  const width = measureText(text, size) + measureText(value, size, true) + (text && value ? size / 2 : 0);
  return { width, halfHeight: size / 2 + 1, lower: -4 };
}

/** The next shorter form of a node's words; null if there is none. A name outside its node is kept the longest. */
function shorten({ inside, spec }: NodeMark, { text, value, block }: NodeWords): NodeWords | null {
  if (block) return block.painter.shorten(text, block, inside);
  if (!inside && text === spec.name && text !== spec.label) return { text: spec.label, value, block };
  if (!text || !value) return null;
  return inside ? { text: '', value, block } : { text, value: '', block };
}

/** The forms of a node's label, from the full words to the shortest. `side` is tried first: 1 right, −1 left. */
function listForms(node: NodeMark, words: NodeWords | null, scene: Scene, side: number): NodeForm[] {
  if (!words) return [];
  const { width, halfHeight, lower } = measureWords(words, scene.detail);
  const size = { halfWidth: width / 2 + HALO, halfHeight };
  const form = around(node.box, size, words.block ? GAPS.block : GAPS.line, side);
  // A table is so large that its middle must be near its node too.
  const isNear = (at: Point): boolean =>
    scene.nodes.every(({ box }) => distance(box, at) >= 0.9 * distance(node.box, at));
  const places = words.block?.table ? (earlier: LabelMap) => form.places(earlier).filter(isNear) : form.places;
  const shorter = shorten(node, words);
  // Rather than lie across a link, a name or a table is shortened, and a block gives up its spare room.
  const mustClearLines = words.block ? !words.block.isTight : shorter?.value === words.value;
  const usual = { ...size, places, words, lower, mustClearLines };
  const clearlyOwn = {
    ...usual,
    places: (earlier: LabelMap) => places(earlier).filter((at) => isClearlyOf(node, { ...at, ...size }, scene)),
  };
  // In a column of discs, words between two could be either's. They rather lie across the links.
  return [...(scene.lanes && node.round ? [clearlyOwn] : []), usual, ...listForms(node, shorter, scene, side)];
}

function isClearlyOf(node: NodeMark, label: Box, { nodes }: Scene): boolean {
  return nodes.every((other) => other === node || gapTo(label, other) >= gapTo(label, node) + CLEARLY_NEARER);
}

/** The area of the ring around the selected node, for labels to avoid. None if the node's box includes the ring. */
export function ringsOfSelection(scene: Scene, { attention: { selection } }: Appearance): Box[] {
  const node = selection?.kind === 'node' && scene.node(selection.id);
  return node && !(node.round && node.disc < node.box.halfWidth) ? [padded(node.box, AROUND.node)] : [];
}

export function nodeLabels(scene: Scene, appearance: Appearance, detail: Detail): readonly NodeLabel[] {
  const { named } = appearance;
  const names = new AccessibleNames(appearance);
  const nodes = labelsAll(scene.detail) ? scene.nodes : named.flatMap((id) => scene.node(id) ?? []);
  const centreX = mean(nodes.map(({ box }) => box.x));
  return nodes.flatMap((node): NodeLabel[] => {
    // The inner side of a cluster's server is full of links and packets.
    const side = node.outline === 'disc' && !scene.lanes && node.box.x < centreX ? -1 : 1;
    const forms = listForms(node, names.of(node, detail), scene, side);
    const shortest = forms.at(-1);
    if (!shortest) return [];
    const label = { id: labelIdOf(node.spec.id), node, owners: [node], forms };
    if (node.inside || appearance.search?.costSize) return [{ ...label, priority: 'status' }];
    if (!named.includes(node.spec.id)) return [{ ...label, priority: 'name' }];
    return [{ ...label, priority: 'named', forms: [...forms, { ...shortest, mayCoverBodies: true }] }];
  });
}

/** The position of a label's text relative to its node, anchored at the end that is nearer to the node. */
function offsetOf({ x, y, halfWidth }: Box, node: Box, lower: number): LabelOffset {
  const half = halfWidth - HALO;
  const dx = x - node.x;
  const dy = y - node.y - lower;
  if (Math.abs(dx) < half) return { dx, dy, anchor: 'middle' };
  return dx > 0 ? { dx: dx - half, dy, anchor: 'start' } : { dx: dx + half, dy, anchor: 'end' };
}

/** Keeps the same offset object for the same box, because a new object makes the node be drawn again. */
const offsets = weakCache<LabelOffset>();

/** By node, the words that have found a place. */
export function placedWords(labels: readonly NodeLabel[], placement: LabelMap) {
  return new Map(
    withPlaces(labels, placement).map(({ node, forms, form, box }) => {
      const { words, lower } = forms[form]!;
      return [node.spec.id, { words, box, offset: offsets(box, () => offsetOf(box, node.box, lower)) }];
    }),
  );
}
