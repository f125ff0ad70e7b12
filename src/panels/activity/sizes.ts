import type { ActivityRow } from '../../../workers/core/model/presentation/chart.ts';

/** Heights (px): of a bar, from one row to the next, of the steps of a queue, and of a ladder. */
export type Sizes = { readonly bar: number; readonly pitch: number; readonly line: number; readonly ladder: number };

/** The height of the axis, and of the rule below each run (px). */
const [AXIS, RULE] = [28, 5];

const PITCH_MIN = 13;

/** Whether the runs' rows fit when stacked, each run under a one-line header. */
export const haveRoom = (runs: readonly (readonly ActivityRow[])[], height: number): boolean =>
  AXIS + 25 * runs.length + PITCH_MIN * runs.flat().length <= height;

const within = (least: number, value: number, most: number): number =>
  Math.max(least, Math.min(most, Math.floor(value)));

/**
 * The sizes at which the runs' stacked rows fill `height` (px), the room left by their headers. If even the smallest
 * sizes do not fit, the page scrolls.
 */
export function sizesFor(runs: readonly (readonly ActivityRow[])[], height: number): Sizes {
  const rows = runs.flat();
  const [lines, ladders] = [rows.filter(({ line }) => line).length, rows.filter(({ ladder }) => ladder).length];
  const room = height - AXIS - RULE * runs.length;
  // A queue is about twice as high as a row, a ladder three times.
  const pitch = within(PITCH_MIN, room / Math.max(1, rows.length + 2 * lines + 3 * ladders), 28);
  const left = room - pitch * rows.length;
  const line = within(26, left / Math.max(1, lines + 1.5 * ladders), 64);
  return {
    bar: Math.round(pitch * 0.76),
    pitch,
    line,
    ladder: within(16, (left - line * lines) / Math.max(1, ladders), 120),
  };
}

export function heightOf({ line, ladder }: ActivityRow, sizes: Sizes): number {
  return sizes.pitch + (line ? sizes.line : 0) + (ladder ? sizes.ladder : 0);
}
