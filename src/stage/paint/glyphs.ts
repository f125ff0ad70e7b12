import type { Json } from '../../../workers/core/util/json.ts';
import type { MessageGlyph } from '../../../workers/core/model/presentation/appearance.ts';
import type { Version } from '../../../workers/core/model/presentation/process-view.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { weakCache } from '../../base/util/weak-cache.ts';

const carriedBy = weakCache<readonly Version[]>();

/** The versions that a message carries. Cached per message, since messages are immutable. */
export function carriedOf(process: string, message: Json): readonly Version[] {
  if (typeof message !== 'object' || message === null) return [];
  return carriedBy(message, () => appearanceOf(process)?.versionsIn?.(message) ?? []);
}

/** Corners of the shapes about (0, 0), pointing to the right, for a radius of 1. The round ones are not here. */
const corners: { readonly [shape in MessageGlyph['shape']]?: readonly (readonly [number, number])[] } = {
  triangle: [
    [1.28, 0],
    [-0.82, 0.84],
    [-0.82, -0.84],
  ],
  hexagon: [
    [1, 0],
    [0.5, 0.87],
    [-0.5, 0.87],
    [-1, 0],
    [-0.5, -0.87],
    [0.5, -0.87],
  ],
  diamond: [
    [1.08, 0],
    [0, 1.08],
    [-1.08, 0],
    [0, -1.08],
  ],
};

/** The part of a canvas context that a shape needs. */
export type Pen = Pick<CanvasPath, 'moveTo' | 'lineTo' | 'arc' | 'roundRect' | 'closePath'>;

/** Adds a glyph's outline to a path. Only a triangle turns with its direction of travel. */
export function outline(
  pen: Pen,
  shape: MessageGlyph['shape'],
  x: number,
  y: number,
  radius: number,
  angle: number,
): void {
  if (shape === 'square') {
    const half = radius * 0.82;
    pen.roundRect(x - half, y - half, 2 * half, 2 * half, radius * 0.32);
    return;
  }
  const points = corners[shape];
  if (!points) {
    const size = radius * (shape === 'dot' ? 0.45 : 0.84);
    pen.moveTo(x + size, y);
    pen.arc(x, y, size, 0, 2 * Math.PI);
    return;
  }
  const turn = shape === 'triangle' ? angle : 0;
  const cos = Math.cos(turn) * radius;
  const sin = Math.sin(turn) * radius;
  points.forEach(([px, py], at) => {
    const cornerX = x + px * cos - py * sin;
    const cornerY = y + px * sin + py * cos;
    if (at === 0) pen.moveTo(cornerX, cornerY);
    else pen.lineTo(cornerX, cornerY);
  });
  pen.closePath();
}
