/** Finds the bytes of TCP streams that no packet of a capture has, so that their reader need not wait for them. */
import type { Place } from './connections.ts';
import type { Header } from '../headers.ts';
import { ahead } from './sequence.ts';

/** `offset` counts from the first segment of its direction, and does not wrap around. */
type Segment = { readonly index: number; readonly seq: number; readonly offset: number; readonly size: number };

/** @returns by the index of a packet, the number of such bytes right before its segment */
export function gapsIn(
  packets: readonly { readonly header: Header; readonly place: Place | null }[],
): ReadonlyMap<number, number> {
  const directions = new Map<Place, Segment[]>();
  packets.forEach(({ header: { tcp, length }, place }, index) => {
    // The sequence number of a reset may be anything.
    if (!tcp || !place || tcp.flags.reset) return;
    const segments = directions.get(place) ?? [];
    const last = segments.at(-1);
    const size = length + Number(tcp.flags.syn) + Number(tcp.flags.fin);
    if (!last) {
      // A keep-alive probe is one byte behind.
      if (size > 0) directions.set(place, [{ index, seq: tcp.seq, offset: 0, size }]);
    } else segments.push({ index, seq: tcp.seq, offset: last.offset + ahead(tcp.seq, last.seq), size });
  });
  const gaps = new Map<number, number>();
  for (const segments of directions.values()) {
    let covered = 0;
    for (const { index, offset, size } of segments.sort((a, b) => a.offset - b.offset)) {
      if (offset > covered) gaps.set(index, offset - covered);
      covered = Math.max(covered, offset + size);
    }
  }
  return gaps;
}
