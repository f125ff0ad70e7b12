import { lastAtMost } from '../../core/util/binary-search.ts';

/** The largest text file: enough for any network that can be drawn, and small enough for a phone. */
export const BYTES_MAX = 20_000_000;

/** A saved scenario or recording holds a capture as hexadecimal digits: this is room for two of the largest. */
export const SAVED_BYTES_MAX = 400_000_000;

/** A position in a text, counted from 1. */
export type TextPlace = { readonly line: number; readonly column: number };

/** Maps offsets (UTF-16 code units) to positions. The lines are indexed once, so that lookups are cheap. */
export function placesIn(text: string): (offset: number) => TextPlace {
  const starts = [0];
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) starts.push(end + 1);
  return (offset) => {
    const line = Math.max(0, lastAtMost(starts, offset));
    return { line: line + 1, column: offset - starts[line]! + 1 };
  };
}

/** The position of one offset. */
export function placeAt(text: string, offset: number): TextPlace {
  let line = 1;
  let start = 0;
  for (let end = text.indexOf('\n'); end >= 0 && end < offset; end = text.indexOf('\n', start)) {
    line += 1;
    start = end + 1;
  }
  return { line, column: offset - start + 1 };
}
