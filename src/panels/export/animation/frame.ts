/** One frame of an animation: the picture of the run, and its caption below. */
import { decoded, MARGIN, type SvgImage } from '../picture.ts';

const FONT_SIZE = 18;
const LINE_HEIGHT = 24;
const LINES = 3;
/** A larger window is scaled down to this (px). */
const WIDTH_MAX = 1280;

const heightOf = (picture: SvgImage): number => picture.height + LINES * LINE_HEIGHT;

/** Creates a canvas for frames of this picture's size. Video codecs need even sizes. */
export function canvasFor(picture: SvgImage): CanvasRenderingContext2D {
  const canvas = document.createElement('canvas');
  const scale = Math.min(devicePixelRatio, WIDTH_MAX / picture.width);
  canvas.width = 2 * Math.round((scale * picture.width) / 2);
  canvas.height = 2 * Math.round((scale * heightOf(picture)) / 2);
  return canvas.getContext('2d', { willReadFrequently: true })!;
}

export async function drawFrame(context: CanvasRenderingContext2D, picture: SvgImage, caption: string): Promise<void> {
  const image = await decoded(picture);
  const { backgroundColor, color, fontFamily } = getComputedStyle(document.body);
  const { width, height } = context.canvas;
  const scale = Math.min(width / picture.width, height / heightOf(picture));
  context.resetTransform();
  context.fillStyle = backgroundColor;
  context.fillRect(0, 0, width, height);
  context.scale(scale, scale);
  context.drawImage(image, 0, 0, picture.width, picture.height);
  context.fillStyle = color;
  // A long caption gets smaller letters and more lines.
  for (let size = FONT_SIZE; ; size--) {
    context.font = `${size}px ${fontFamily}`;
    const lines = linesOf(context, caption, picture.width - 2 * MARGIN);
    const step = (size * LINE_HEIGHT) / FONT_SIZE;
    if (lines.length * step > LINES * LINE_HEIGHT && size > FONT_SIZE / 2) continue;
    lines.forEach((line, at) => context.fillText(line, MARGIN, picture.height + size / 2 + at * step));
    return;
  }
}

function linesOf(context: CanvasRenderingContext2D, text: string, width: number): readonly string[] {
  const lines = [''];
  for (const { segment, isWordLike } of new Intl.Segmenter(undefined, { granularity: 'word' }).segment(text)) {
    if (isWordLike && context.measureText(lines.at(-1)! + segment).width > width) lines.push(segment);
    else lines[lines.length - 1] += segment;
  }
  return lines;
}
