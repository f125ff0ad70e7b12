/** One frame of an animation: a picture of Present's screen. */
import { decoded, type SvgImage } from '../picture.ts';

/** A larger window is scaled down to this (px). */
const WIDTH_MAX = 1280;

/** Creates a canvas for frames of the window's shape. Video codecs need even sizes. */
export function createCanvas(): CanvasRenderingContext2D {
  const canvas = document.createElement('canvas');
  const scale = Math.min(devicePixelRatio, WIDTH_MAX / innerWidth);
  canvas.width = 2 * Math.round((scale * innerWidth) / 2);
  canvas.height = 2 * Math.round((scale * innerHeight) / 2);
  return canvas.getContext('2d', { willReadFrequently: true })!;
}

export async function drawFrame(context: CanvasRenderingContext2D, picture: SvgImage): Promise<void> {
  context.drawImage(await decoded(picture), 0, 0, context.canvas.width, context.canvas.height);
}
