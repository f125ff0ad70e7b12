/** The pieces that were written and are not acknowledged. They pile up while the peer hangs, so nothing here lists all. */
import {
  numberMapFirst,
  numberMapGet,
  numberMapLast,
  numberMapRemove,
  numberMapSet,
} from '../../../core/util/number-map.ts';
import type { Piece, SendBuffer } from './state.ts';

export function withPiece(buffer: SendBuffer, piece: Piece): SendBuffer {
  const number = (numberMapLast(buffer)?.number ?? -1) + 1;
  return numberMapSet(buffer, number, { number, ...piece });
}

export function withoutAcknowledged(before: SendBuffer, ack: number): SendBuffer {
  let buffer = before;
  for (let first = numberMapFirst(buffer); first && first.to <= ack; first = numberMapFirst(buffer)) {
    buffer = numberMapRemove(buffer, first.number);
  }
  return buffer;
}

/** The pieces that end after `seq` and begin before `end`. */
export function piecesBetween(buffer: SendBuffer, seq: number, end: number): readonly Piece[] {
  const first = numberMapFirst(buffer)?.number ?? 0;
  const pieceAt = (index: number): Piece => numberMapGet(buffer, first + index)!;
  let start = 0;
  for (let high = buffer.size; start < high;) {
    const middle = (start + high) >> 1;
    if (pieceAt(middle).to <= seq) start = middle + 1;
    else high = middle;
  }
  const pieces: Piece[] = [];
  for (let index = start; index < buffer.size && pieceAt(index).from < end; index++) pieces.push(pieceAt(index));
  return pieces;
}
