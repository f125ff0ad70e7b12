/** Multicast on a shared segment: one packet reaches several routers (RFC 2328, sections 13.3 and 13.5). */
import { takesPartInFlooding, overShared, segmentOf, type Process } from '../neighbours.ts';
import type { Neighbour, Packet, Segment, State } from '../state.ts';

/**
 * Multicasts a packet on a shared segment. The designated router and its backup send to AllSPFRouters, and the other
 * routers to AllDRouters. Hellos always go to AllSPFRouters.
 */
export function tellShared(self: Process, { link, network, part }: Segment, packet: Packet): void {
  const isHello = packet.kind === 'Hello';
  const group = isHello || part === 'DR' || part === 'Backup' ? 'AllSPFRouters' : 'AllDRouters';
  self.send(network, { ...packet, group }, link, isHello);
}

/**
 * Whether an LSA is flooded back onto the segment from which it came (RFC 2328, 13.3 (3) and (4)). Only the designated
 * router does that. It skips LSAs from the backup designated router, which has already sent them to all routers.
 */
export function goesBack({ part }: Segment, { node, shared }: Neighbour): boolean {
  return part === 'DR' && node !== shared?.backup;
}

/**
 * Which of a neighbour's LSAs get a delayed acknowledgement (RFC 2328, 13.5, table 19):
 * - Normally, the LSAs that are `newer` than our copy.
 * - `none` if we flood them back onto the shared segment, which acknowledges them implicitly.
 * - If we are the backup designated router: `all` from the designated router, and `none` from other routers.
 */
export function whichToAcknowledge(state: State, neighbour: Neighbour): 'newer' | 'all' | 'none' {
  const segment = segmentOf(state, neighbour.shared?.over);
  if (!segment) return 'newer';
  if (segment.part === 'Backup') return neighbour.node === segment.designated ? 'all' : 'none';
  const isSentBack =
    goesBack(segment, neighbour) &&
    overShared(state, segment.link).some((other) => other.node !== neighbour.node && takesPartInFlooding(other));
  return isSentBack ? 'none' : 'newer';
}
