/** Decides which pieces of the tape a window needs, and which to request next. Pure. */
import type { AxisKind, Span } from '../../timeline/axis.ts';
import type { DiagramPiece } from './piece.ts';

/** The maximum number of pieces shown at once: about a quarter of a million events. */
export const PIECES_MAX = 256;

/** Consecutive loaded pieces, and the next one to request: null if the window's pieces are all loaded. */
export type Chain = {
  readonly pieces: readonly DiagramPiece[];
  readonly wanted: number | null;
  /** The window needs more pieces than are shown. */
  readonly crowded: boolean;
};

/** A piece's range on the axis. The last piece of a run extends without end. */
function stretchOf(piece: DiagramPiece, kind: AxisKind): Span {
  const end = kind === 'time' ? piece.until : piece.first + piece.count;
  return { start: kind === 'time' ? piece.from : piece.first, end: piece.ended ? Infinity : end };
}

/**
 * Walks from a piece near the window into the window, and from there outwards.
 * @param at returns a piece if it is loaded; @param end is the first piece number that is known not to exist.
 */
export function chainOf(
  window: Span,
  kind: AxisKind,
  anchor: number,
  at: (number: number) => DiagramPiece | undefined,
  end: number,
): Chain {
  const missing = (wanted: number): Chain => ({ pieces: [], wanted, crowded: false });
  let number = Math.max(0, Math.min(anchor, end - 1));
  let piece = at(number);
  if (!piece) return missing(number);
  // A window can lie between two events; then the piece before the window is used.
  while (stretchOf(piece, kind).end <= window.start && number + 1 < end) {
    piece = at(++number);
    if (!piece) return missing(number);
  }
  while (stretchOf(piece, kind).start > window.end && number > 0) {
    piece = at(--number);
    if (!piece) return missing(number);
  }
  return outwards(window, kind, piece, at, end);
}

function outwards(
  window: Span,
  kind: AxisKind,
  middle: DiagramPiece,
  at: (number: number) => DiagramPiece | undefined,
  end: number,
): Chain {
  const pieces = [middle];
  let wanted: number | null = null;
  let ahead = true;
  let behind = true;
  while ((ahead || behind) && pieces.length < PIECES_MAX) {
    const [first, last] = [pieces[0]!, pieces[pieces.length - 1]!];
    ahead &&= stretchOf(last, kind).end < window.end && last.number + 1 < end;
    const next: DiagramPiece | undefined = ahead ? at(last.number + 1) : undefined;
    if (next) pieces.push(next);
    else if (ahead) wanted ??= last.number + 1;
    ahead = next !== undefined;
    behind &&= stretchOf(first, kind).start > window.start && first.number > 0;
    const before: DiagramPiece | undefined = behind ? at(first.number - 1) : undefined;
    if (before) pieces.unshift(before);
    else if (behind) wanted ??= first.number - 1;
    behind = before !== undefined;
  }
  const crowded = pieces.length >= PIECES_MAX;
  return { pieces, wanted: crowded ? null : wanted, crowded };
}

/** The span of the axis that a chain covers. */
export function stretchOfChain({ pieces }: Chain, kind: AxisKind): Span | null {
  const [first, last] = [pieces[0], pieces.at(-1)];
  if (!first || !last) return null;
  return { start: first.number === 0 ? -Infinity : stretchOf(first, kind).start, end: stretchOf(last, kind).end };
}
