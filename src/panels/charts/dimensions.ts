/** The size of a chart's drawing. All lengths in this file are px. */
export type ChartSize = { readonly width: number; readonly height: number };

/** The line height of labels. */
export const LABEL_HEIGHT = 13;

/** The minimum distance between the ticks of a time axis. */
export const TICK_GAP = 85;

/** Estimates the width of a label; a Chinese character is a square. Measuring would cost a layout for each frame. */
export function labelWidth(text: string): number {
  let width = 0;
  for (const letter of text) width += letter > '⺀' ? 12 : 6.4;
  return width;
}
