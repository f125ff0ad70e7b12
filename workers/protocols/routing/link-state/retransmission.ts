import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { sharedList } from './lsa.ts';
import type { Batch, Copy, Neighbour, Sent } from './state.ts';

/**
 * Adds a batch of LSAs to a retransmission list. The list stores a reference to the batch, so that all lists share one
 * array: in a large network hundreds of LSAs are on every list of every router.
 */

export function addSent({ times, lists }: Sent, time: Nanoseconds, copies: readonly Copy[]): Sent {
  return { times: [...times, time], lists: [...lists, copies] };
}

/** Visits all lists of LSAs that wait to be sent to this neighbour, or were sent and are not acknowledged. */
function eachList({ waiting, sent }: Neighbour, visit: (copies: readonly Copy[]) => void): void {
  for (const { copies } of waiting) visit(copies);
  sent.lists.forEach((copies) => visit(copies));
}

export function listedOrigins(neighbour: Neighbour): ReadonlySet<NodeId> {
  const origins = new Set<NodeId>();
  eachList(neighbour, (copies) => copies.forEach(({ lsa }) => origins.add(lsa.origin)));
  return origins;
}

/** How many LSAs are waiting to be sent to the neighbour, or to be acknowledged by it. */
export function listedCount(neighbour: Neighbour): number {
  let count = 0;
  eachList(neighbour, (copies) => (count += copies.length));
  return count;
}

/**
 * Removes LSAs from a neighbour's lists.
 * @param isDone called once for each listed LSA, with the name of its list
 * @returns the same neighbour if nothing is removed
 */
export function withoutListed(
  neighbour: Neighbour,
  isDone: (copy: Copy, list: 'waiting' | 'sent') => boolean,
): Neighbour {
  if (neighbour.waiting.length === 0 && neighbour.sent.lists.length === 0) return neighbour;
  const isSent = (copy: Copy): boolean => isDone(copy, 'sent');
  const isHere = (copy: Copy): boolean => isDone(copy, 'waiting');
  const waiting = neighbour.waiting.map((batch): Batch => {
    const copies = without(batch.copies, isHere);
    return copies === batch.copies ? batch : { ...batch, copies };
  });
  const isKept = waiting.every((batch, at) => batch === neighbour.waiting[at]);
  const sent = withoutSent(neighbour.sent, isSent);
  if (isKept && sent === neighbour.sent) return neighbour;
  return {
    ...neighbour,
    waiting: isKept ? neighbour.waiting : waiting.filter(({ copies }) => copies.length > 0),
    sent,
  };
}

function withoutSent(sent: Sent, isDone: (copy: Copy) => boolean): Sent {
  const lists = sent.lists.map((copies) => without(copies, isDone));
  if (lists.every((copies, at) => copies === sent.lists[at])) return sent;
  return {
    times: sent.times.filter((_time, at) => lists[at]!.length > 0),
    lists: lists.filter((copies) => copies.length > 0),
  };
}

/** The list without the LSAs for which `isDone` is true; the same array if nothing is removed. */
function without(copies: readonly Copy[], isDone: (copy: Copy) => boolean): readonly Copy[] {
  const first = copies.findIndex(isDone);
  if (first < 0) return copies;
  const left = copies.slice(0, first);
  for (let at = first + 1; at < copies.length; at++) if (!isDone(copies[at]!)) left.push(copies[at]!);
  // A slice drops the spare capacity of a grown array.
  return sharedList(left.slice());
}
