/** The sizes of labels, and the places that they try. */
import { getOrInsert } from '../../../workers/core/util/map.ts';
import { textWidth, type Box, type Extent, type Point } from '../layout/geometry.ts';
import type { LabelForm } from './place.ts';

const pen = globalThis.document?.createElement('canvas').getContext('2d');
const widths = new Map<string, number>();
let family: string | undefined;

/** A text's width in the page's font (px). Without a browser, an estimate. */
export function measureText(text: string, size: number, isBold = false): number {
  if (!pen) return textWidth(text, size, isBold);
  // All digits are equally wide on the stage.
  const letters = text.replaceAll(/\d/g, '0');
  const font = `${isBold ? 640 : 500} ${size}px`;
  return getOrInsert(widths, font + letters, () => {
    family ??= getComputedStyle(document.body).fontFamily;
    pen.font = `${font} ${family}`;
    return pen.measureText(letters).width;
  });
}

/** One line of text, with its halo. */
export function measureLine(text: string, size: number, isBold = false): Extent {
  return { halfWidth: measureText(text, size, isBold) / 2 + 2, halfHeight: size / 2 + 1 };
}

/** A label that tries places around a box, at each gap: on `side` (1 is right), above, below, opposite, the corners. */
export function around(box: Box, size: Extent, gaps: readonly number[], side = 1): LabelForm {
  const ring = (gap: number): Point[] => {
    const across = box.halfWidth + gap + size.halfWidth;
    const down = box.halfHeight + gap / 2 + size.halfHeight;
    const at = (dx: number, dy: number): Point => ({ x: box.x + side * dx, y: box.y + dy });
    const corners = (dx: number, dy: number): Point[] => [at(dx, dy), at(dx, -dy), at(-dx, dy), at(-dx, -dy)];
    const sides = [at(across, 0), at(0, -down), at(0, down), at(-across, 0)];
    return [...sides, ...corners(size.halfWidth, down), ...corners(across, box.halfHeight)];
  };
  return { ...size, places: () => gaps.flatMap(ring) };
}

const FRACTIONS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74];

/** A label that tries places on a path, from its middle outwards. */
export function along(pointAt: (fraction: number) => Point, size: Extent): LabelForm {
  return { ...size, places: () => FRACTIONS.map(pointAt) };
}

/** A label that tries places `gap` px above, left of, below and right of a path, from its middle outwards. */
export function alongside(pointAt: (fraction: number) => Point, size: Extent, gap: number): LabelForm {
  const sides = ({ x, y }: Point): Point[] =>
    [-1, 1].flatMap((side) => [
      { x, y: y + side * (size.halfHeight + gap) },
      { x: x + side * (size.halfWidth + gap), y },
    ]);
  return { ...size, places: () => FRACTIONS.map(pointAt).flatMap(sides) };
}
