/** What is said once on a shared segment, and heard by several (RFC 2328, sections 13.3 and 13.5). */
import { exchanges, overShared, segmentOf, type Process } from '../neighbours.ts';
import type { Neighbour, Packet, Segment, State } from '../state.ts';

/** The designated router and its backup speak to all, everybody else to those two. Hellos are for all. */
export function tellShared(self: Process, { link, network, part }: Segment, packet: Packet): void {
  const isHello = packet.kind === 'Hello';
  const group = isHello || part === 'DR' || part === 'Backup' ? 'AllSPFRouters' : 'AllDRouters';
  self.send(network, { ...packet, group }, link, isHello);
}

/**
 * Whether an LSA that came over this segment goes back onto it (13.3 (3) and (4)). The designated router sees to that,
 * unless the sender takes itself for the backup: then it has told all.
 */
export function goesBack({ part }: Segment, { node, shared }: Neighbour): boolean {
  return part === 'DR' && node !== shared?.backup;
}

/**
 * Which LSAs from a neighbour are acknowledged with a delay (13.5, table 19): not those that go back onto the segment,
 * for that says enough. The backup acknowledges only what the designated router sends, and that even where it was an
 * acknowledgement itself.
 */
export function acknowledges(state: State, neighbour: Neighbour): 'newer' | 'all' | 'none' {
  const segment = segmentOf(state, neighbour.shared?.over);
  if (!segment) return 'newer';
  if (segment.part === 'Backup') return neighbour.node === segment.designated ? 'all' : 'none';
  const isSentBack =
    goesBack(segment, neighbour) &&
    overShared(state, segment.link).some((other) => other.node !== neighbour.node && exchanges(other));
  return isSentBack ? 'none' : 'newer';
}
