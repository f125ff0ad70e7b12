/** A compact log: its newest entries as cells, and the earlier ones folded into ranges. */
import type { Strip } from '../../../workers/core/model/presentation/process-view.ts';
import { textWidth } from '../layout/geometry.ts';

/** The entries from `first` to `last`, and their place (px). A cell has a term; a folded range has none. */
export type StripPart = {
  readonly first: number;
  readonly last: number;
  readonly term: number | null;
  readonly text: string;
  readonly isCommitted: boolean;
  readonly x: number;
  readonly width: number;
};

const CELLS = 6;
/** A cell's width, and the gaps after a cell, at the end of a term and after a range (px). */
const CELL = 13;
const GAP = { cell: 1, term: 4, range: 5 };

/**
 * The folded entries are split at the snapshot's end and the commit index, so that each range is wholly compacted or
 * not, and wholly committed or not. Each split costs the room of two cells.
 */
export function layOutStrip({ length, committed, terms, snapshot }: Strip): readonly StripPart[] {
  const compacted = snapshot?.index ?? 0;
  const divisions = new Set([compacted, committed].filter((index) => index > 0 && index < length - CELLS));
  const cells = CELLS - 2 * divisions.size;
  // A range of one entry is wider than the entry's own cell.
  const isOneLeft = [0, compacted, committed].includes(length - cells - 1);
  const shown = terms.slice(-cells - (isOneLeft ? 1 : 0));
  const folded = length - shown.length;
  const settled = Math.min(committed, folded);
  const parts: StripPart[] = [];
  let x = 0;
  const add = (first: number, last: number, term: number | null, gap: number): void => {
    if (last < first) return;
    // A bare index would read as a term, so a single entry is a range too.
    const text = term === null ? `${first}–${last}` : `${term || ''}`;
    const width = term === null ? textWidth(text, 11) : CELL;
    parts.push({ first, last, term, text, isCommitted: last <= committed, x, width });
    x += width + gap;
  };
  add(1, compacted, null, GAP.range);
  add(compacted + 1, settled, null, GAP.range);
  add(settled + 1, folded, null, GAP.range);
  shown.forEach((term, at) =>
    add(folded + at + 1, folded + at + 1, term, shown[at + 1] === term ? GAP.cell : GAP.term),
  );
  return parts;
}
