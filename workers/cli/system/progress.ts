/** The progress line on a terminal. */
import { oneLine } from './terminal.ts';

/** The minimum time between two updates of a count (ms). */
const INTERVAL = 100;
const ERASE_LINE = '\r\u001b[K';

type Screen = { readonly columns: number; write(text: string): unknown };

/**
 * Shows a text on one line of the terminal, replacing the previous text; the empty text erases the line.
 * Updates that change only numbers are throttled, so a caller may report as often as it likes.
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
