import { positionAt, type Flight } from '../../../workers/core/model/packet.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { LinkAt } from '../../run/state/types.ts';

/** Where a packet is drawn. A packet is lost only when its tail reaches a cut, so the head of a long one waits there. */
export function positionBeforeCut(
  flight: Flight,
  time: Nanoseconds,
  cutLinks: readonly LinkAt[],
): ReturnType<typeof positionAt> {
  const position = positionAt(flight, time);
  const link = cutLinks.find(({ spec }) => spec.id === flight.link);
  const cut = link?.state.cut[link.spec.ends[0] === flight.from ? 0 : 1] ?? 1;
  return position.tail <= cut && position.head > cut ? { ...position, head: cut } : position;
}
