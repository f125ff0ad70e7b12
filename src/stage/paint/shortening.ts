/** Shortens labels that do not fit. The inspector and the node's accessible name keep the full text. */
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { overlap, type Box, type Size } from '../layout/geometry.ts';
import type { NodeWords } from '../scene/accessible-names.ts';
import type { NodeMark, Scene } from '../scene/scene.ts';

/** Padding between a text and its box (px). */
const AIR = 2.5;

/** Whether a text lies within the stage, and on no node and no other text. */
export function isLegible(text: Box, { nodes }: Scene, others: readonly Box[], { width, height }: Size): boolean {
  const { x, y } = text;
  const letters = { x, y, halfWidth: text.halfWidth - AIR, halfHeight: text.halfHeight - AIR };
  const isOn = ({ box, round, disc }: NodeMark): boolean =>
    round
      ? Math.hypot(
          Math.max(0, Math.abs(box.x - x) - letters.halfWidth),
          Math.max(0, Math.abs(box.y - y) - letters.halfHeight),
        ) < disc
      : overlap(letters, box) > 0;
  // Only a text that straddles the edge is cut off; a text fully outside belongs to a node out of view.
  const isCutOff = (middle: number, half: number, end: number): boolean =>
    Math.min(Math.abs(middle), Math.abs(end - middle)) < half;
  return (
    !isCutOff(x, letters.halfWidth, width) &&
    !isCutOff(y, letters.halfHeight, height) &&
    !nodes.some(isOn) &&
    others.every((other) => overlap(letters, other) === 0)
  );
}

/** Shortens a node's text by one stage. A label that is not inside its node is dropped last. */
function shorten({ inside }: NodeMark, { text, value, block }: NodeWords): NodeWords | null {
  if (block) return block.painter.shorten(text, block, inside);
  if (!inside && value) return { text, value: '', block: null };
  return text && value ? { text: '', value, block } : null;
}

/** @param times how many times to shorten each node's text */
export function shortenAll(
  scene: Scene,
  words: ReadonlyMap<NodeId, NodeWords>,
  times: ReadonlyMap<NodeId, number>,
): ReadonlyMap<NodeId, NodeWords> {
  const all = new Map(words);
  for (const [id, count] of times) {
    for (let done = 0; done < count && all.has(id); done++) {
      const shorter = shorten(scene.node(id)!, all.get(id)!);
      if (shorter) all.set(id, shorter);
      else all.delete(id);
    }
  }
  return all;
}
