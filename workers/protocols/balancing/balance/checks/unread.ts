/** The time for which requests lie unread at a paused server. The server's notes count a wait only from the reading. */
import type { Effect, TapeEvent } from '../../../../core/model/event.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { Json } from '../../../../core/util/json.ts';
import { tableGet, tableRemove, tableSet, type Table } from '../../../../core/util/table.ts';
import type { Message } from '../state.ts';

/** By `keyOf`, until the request is served. A key has one time for each attempt that the same pause has held. */
export type UnreadTimes = Table<readonly Nanoseconds[]>;

type RequestName = { readonly client: Json; readonly request: Json };

/** With the time of reading, a later attempt cannot be mistaken for one that was refused or lost in a crash. */
function keyOf(server: NodeId | null, readAt: Nanoseconds, { client, request }: RequestName): string {
  return JSON.stringify([server, readAt, client, request]);
}

const isResume = (effect: Effect): boolean => effect.kind === 'paused' && !effect.paused;

/** Adds the requests that the end of a pause releases in this event. */
export function addUnreadTimes(before: UnreadTimes, { effects, time }: TapeEvent): UnreadTimes {
  if (!effects.some(isResume)) return before;
  let times = before;
  for (const effect of effects) {
    if (effect.kind !== 'flight') continue;
    const message = effect.message as Message;
    if (message.kind !== 'Request') continue;
    const key = keyOf(effect.to, time, message);
    times = tableSet(times, key, [...(tableGet(times, key) ?? []), effect.flight.held?.for ?? 0]);
  }
  return times;
}

/** @returns how long a served request lay unread, and the times of the other requests */
export function takeUnreadTime(
  times: UnreadTimes,
  server: NodeId | null,
  readAt: Nanoseconds,
  request: RequestName,
): [unread: Nanoseconds, others: UnreadTimes] {
  const key = keyOf(server, readAt, request);
  const [unread = 0, ...others] = tableGet(times, key) ?? [];
  return [unread, others.length > 0 ? tableSet(times, key, others) : tableRemove(times, key)];
}
