/** The line on a terminal that says how far long work has come. */
import { oneLine } from './terminal.ts';

/** The least time between two counts (ms). */
const INTERVAL = 100;
const ERASE_LINE = '\r\u001b[K';

type Screen = { readonly columns: number; write(text: string): unknown };

/**
 * Shows a text in the place of the one before; the empty text erases the line.
 * Other words are shown at once, and the same words with other numbers at intervals: a caller need not keep time.
 */
export function progressLine(screen: Screen, now = (): number => performance.now()): (text: string) => void {
  let shown = { words: '', at: 0 };
  return (text) => {
    const words = text.replace(/[\d.]+/g, '0');
    if (words === shown.words && (text === '' || now() - shown.at < INTERVAL)) return;
    shown = { words, at: now() };
    // A line that wraps cannot be erased. Some terminals give 0 as their width.
    screen.write(ERASE_LINE + oneLine(text).slice(0, (screen.columns || 80) - 1));
  };
}
