/** The log of a replicated database's server, and where two logs diverge. A system's service reads it too. */
import { emptyTable, tableGet, tableRemove, tableSet, type Table } from '../../../core/util/table.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { numberKey } from '../streams/message-id.ts';

/**
 * The `number`-th write of a client: it sets that client's row to this number. A timeline is the log of one primary
 * (PostgreSQL, section 25.3.6).
 */
export type Entry = { readonly timeline: number; readonly client: NodeId; readonly number: number };

/** A log position: the number of entries, and the timeline of the last one. */
export type LogPosition = { readonly timeline: number; readonly length: number };

/** A server's log; entries are numbered from 1. */
export type Log = { readonly entries: Table<Entry>; readonly length: number };

export const noLog: Log = { entries: emptyTable(), length: 0 };

export function entryAt({ entries }: Log, index: number): Entry | undefined {
  return tableGet(entries, numberKey(index));
}

/** The timeline of the entry at this index; 0 before the first entry. */
function timelineAt(log: Log, index: number): number {
  return entryAt(log, index)?.timeline ?? 0;
}

export function placeOf(log: Log, length = log.length): LogPosition {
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
 * Whether a log has, as a prefix, the log that ends at this position. Only a timeline's primary writes each position,
 * and only once, so one matching entry proves that all earlier ones match.
 */
export function holds(log: Log, { timeline, length }: LogPosition): boolean {
  return length <= log.length && timelineAt(log, length) === timeline;
}

/** Whether a read at this server sees the write at this position. */
export function hasApplied(worldView: WorldView, server: NodeId, position: LogPosition): boolean {
  const state = worldView.state(server, 'replication') as { readonly applied: number; readonly log: Log } | undefined;
  return state !== undefined && state.applied >= position.length && holds(state.log, position);
}

/** The longest prefix that a log can share with one that has this position. */
export function commonWith(log: Log, { timeline, length }: LogPosition): number {
  let common = Math.min(log.length, length);
  while (common > 0 && timelineAt(log, common) > timeline) common--;
  return common;
}

/** Which of two logs is more up to date: that of the newer timeline, or else the longer one. */
export function compare(a: LogPosition, b: LogPosition): number {
  return a.timeline - b.timeline || a.length - b.length;
}

/**
 * Each timeline number belongs to one server: of three, the first has 1, 4, 7, the second 2, 5, 8.
 * @returns the server's first timeline that is at least `least`
 */
export function timelineOf(servers: readonly NodeId[], server: NodeId, least: number): number {
  const away = (servers.indexOf(server) + 1 - least) % servers.length;
  return least + (away < 0 ? away + servers.length : away);
}
