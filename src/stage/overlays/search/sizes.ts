import { anyOverlap, textWidth } from '../../layout/geometry.ts';
import type { MarkSize, NodeMark } from '../../scene/scene.ts';

/** The size of a node that shows its distance inside (px). */
export type FaceSize = {
  readonly name: 'large' | 'middle' | 'small';
  readonly halfWidth: number;
  readonly halfHeight: number;
  /** Font sizes in the box and on links. */
  readonly letters: number;
  readonly costs: number;
};

const large: FaceSize = { name: 'large', halfWidth: 50, halfHeight: 30, letters: 28, costs: 20 };
const middle: FaceSize = { name: 'middle', halfWidth: 42, halfHeight: 25, letters: 23, costs: 18 };
const small: FaceSize = { name: 'small', halfWidth: 26, halfHeight: 16, letters: 17, costs: 14 };

/** The least stage widths for larger fonts (px). */
const LARGE_FROM = 1200;
const MIDDLE_FROM = 700;
/** Above the first count, nodes use a small font; from the second on, they have no room for distances. */
const FEW = 12;
const SOME = 24;

/** The least visible length of the link between two nodes (px). */
const APART = 28;

/**
 * The largest size at which no nodes overlap; null if the distances do not fit into the nodes.
 * @param scale px per layout unit
 */
export function faceSize(nodes: readonly NodeMark[], scale: number, width: number): FaceSize | null {
  if (nodes.length > SOME || (nodes.length > FEW && width < MIDDLE_FROM)) return null;
  if (nodes.length > FEW || width < MIDDLE_FROM) return small;
  const fits = (size: FaceSize): boolean =>
    !anyOverlap(
      nodes.map((node) => {
        const { halfWidth, halfHeight } = sizeOfFace(node, size);
        return {
          x: node.home.x * scale,
          y: node.home.y * scale,
          halfWidth: halfWidth + APART / 2,
          halfHeight: halfHeight + APART / 2,
        };
      }),
    );
  return (width < LARGE_FROM ? [middle] : [large, middle]).find(fits) ?? small;
}

/** A long label makes its box wider. */
export function sizeOfFace({ spec }: NodeMark, { halfWidth, halfHeight, letters }: FaceSize): MarkSize {
  return {
    halfWidth: Math.max(halfWidth, halfWidth / 2 + textWidth(spec.label, letters) / 2 + letters / 3),
    halfHeight,
    round: false,
    disc: 0,
    inside: false,
  };
}
