/** The cells of a queue, and the sizes that all drawings of queues share. */
import type { Queue, QueueCell } from '../../../workers/core/model/presentation/process-view.ts';
import { textWidth } from '../layout/geometry.ts';
import { addText, addPath, type Group } from '../svg.ts';

/** Font sizes (px). */
export const NAME = 12;
export const SMALL = 11;
/** The width of a letter in a name, the space between words, and the height of a line (px). */
export const LETTER = 7.3;
export const WORD = 8;
export const LINE = 14;

/** A name in at most `room` (px): whole, the end of its path, or nothing. */
export function fitName(name: string, room: number): string {
  return [name, name.split('/').at(-1)!].find(({ length }) => length * LETTER <= room) ?? '';
}

/** The bounds of a strip of cells (px). */
type Strip = { readonly left: number; readonly right: number; readonly middle: number; readonly height: number };

export const GAP = 5;
/** The width of a cell without text, and the maximum width of a cell where room is short (px). */
export const PLAIN = 9;
const BROADEST = 34;

/** The width of a queue's cells in a strip of `wide` × `height` (px), and how many of them the strip holds. */
export function fitCells({ cells, isWhole }: Queue, wide: number, height: number): { width: number; count: number } {
  const share = (wide + GAP) / cells.length - GAP;
  if (isWhole && share >= PLAIN) return { width: share, count: cells.length };
  const whole = Math.max(height, ...cells.map(({ text }) => textWidth(text, NAME, true) + 9));
  const fits = (width: number): number => Math.floor((wide + GAP) / (width + GAP));
  const width = [whole, Math.min(whole, BROADEST)].find((each) => cells.length <= fits(each)) ?? PLAIN;
  return { width, count: fits(width) };
}

/** Draws the cells with the last one at the right. If not all fit, the first ones are omitted. */
export function drawCells(row: Group, queue: Queue, { left, right, middle, height }: Strip): void {
  const { cells, length, readers = [] } = queue;
  const { width, count } = fitCells(queue, right - left, height);
  const shown = cells.slice(-Math.max(1, count - (length > count ? 1 : 0)));
  const xOf = (place: number): number => right - (shown.length - place) * (width + GAP) + GAP;
  const isMute = queue.isWhole && cells.some(({ text }) => textWidth(text, NAME, true) > width);
  shown.forEach((cell, place) =>
    drawCell(row, isMute ? { ...cell, text: '' } : cell, { x: xOf(place), y: middle - height / 2, width, height }),
  );
  if (length > shown.length) {
    addPath(row, 'more', `M${xOf(0) - 6} ${middle}h.01m-5 0h.01m-5 0h.01`);
  }
  for (const { name, after } of readers) {
    const at = after - (cells.length - shown.length);
    if (at < 0) continue;
    addPath(row, 'reader', `M${xOf(at) - GAP / 2} ${middle + height / 2 + 2}l4 6h-8z`)
      .append('title')
      .text(name);
  }
}

export function drawCell(
  row: Group,
  { text, state, origin, attempt = 1 }: Omit<QueueCell, 'state'> & { readonly state: QueueCell['state'] | 'free' },
  { x, y, width, height }: { readonly x: number; readonly y: number; readonly width: number; readonly height: number },
): void {
  const cell = row
    .append('g')
    .attr('class', `cell ${state}`)
    .attr('data-message', origin ? `${origin} ${text}` : null)
    .attr('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
  cell
    .append('rect')
    .attr('width', width)
    .attr('height', height)
    .attr('rx', Math.min(5, width / 3));
  if (width > PLAIN && height >= SMALL) {
    addText(cell, null, width / 2, height / 2 + 4, text);
  }
  if (attempt < 2 || width <= PLAIN) return;
  // On a short cell the badge moves right, clear of the digits.
  const badge = height < 22 ? width + 3 : width - 1;
  cell.append('circle').attr('cx', badge).attr('r', 7);
  addText(cell, 'attempt', badge, 3.5, attempt);
}
