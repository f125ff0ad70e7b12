/** A server's log, and where two logs part. */
import { emptyTable, tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { numberKey } from '../../shared/streams/message-id.ts';
import type { Entry, Log, Place } from './state.ts';

export const noLog: Log = { entries: emptyTable(), length: 0 };

export function entryAt({ entries }: Log, index: number): Entry | undefined {
  return tableGet(entries, numberKey(index));
}

/** Timeline of the entry at this place; 0 before the first. */
function timelineAt(log: Log, index: number): number {
  return entryAt(log, index)?.timeline ?? 0;
}

export function placeOf(log: Log, length = log.length): Place {
  return { timeline: timelineAt(log, length), length };
}

export function append({ entries, length }: Log, added: readonly Entry[]): Log {
  return {
    entries: added.reduce((table, entry, at) => tableSet(table, numberKey(length + 1 + at), entry), entries),
    length: length + added.length,
  };
}

export function cutAfter(log: Log, length: number): Log {
  let { entries } = log;
  for (let index = log.length; index > length; index--) entries = tableRemove(entries, numberKey(index));
  return { entries, length };
}

export function slice(log: Log, after: number, count: number): readonly Entry[] {
  return Array.from({ length: Math.max(0, Math.min(count, log.length - after)) }, (_entry, at) =>
    entryAt(log, after + 1 + at)!,
  );
}

/**
 * Whether a log holds all of one that ends here. A place of a timeline is written once, by its primary: where one entry
 * is the same, all before it are.
 */
export function holds(log: Log, { timeline, length }: Place): boolean {
  return length <= log.length && timelineAt(log, length) === timeline;
}

/** Up to where a log can be the same as one that has this place: what comes after is in only one of them. */
export function commonWith(log: Log, { timeline, length }: Place): number {
  let common = Math.min(log.length, length);
  while (common > 0 && timelineAt(log, common) > timeline) common--;
  return common;
}

/** Which of two logs has more: that of the newer timeline, of one timeline the longer. */
export function compare(a: Place, b: Place): number {
  return a.timeline - b.timeline || a.length - b.length;
}

/**
 * A timeline belongs to one server: of three, the first has 1, 4, 7, the second 2, 5, 8.
 * @returns its next one, not below `least`
 */
export function timelineOf(servers: readonly NodeId[], server: NodeId, least: number): number {
  const away = (servers.indexOf(server) + 1 - least) % servers.length;
  return least + (away < 0 ? away + servers.length : away);
}
