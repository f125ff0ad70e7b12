/** A server's disk: a snapshot, and the transactions since. */
import {
  emptyTable,
  tableChunks,
  tableFrom,
  tableKeys,
  tableLast,
  tableSet,
  tableValues,
} from '../../../core/util/table.ts';
import type { Database, Disk, Process, ServerState, Transaction, Zxid } from './state.ts';
import { applied, emptyDatabase } from './tree.ts';
import { logKey, zxidText } from './zxid.ts';

export const emptyDisk: Disk = {
  acceptedEpoch: 0,
  currentEpoch: 0,
  snapshot: { zxid: 0, database: emptyDatabase },
  log: emptyTable(),
  dropped: 0,
};

/**
 * The number of committed transactions that stay in the log after a snapshot, for servers that have missed a few
 * (`commitLogCount`).
 */
const KEPT = 500;

/** The last transaction that was written. */
export function lastOf({ log, snapshot }: Disk): Zxid {
  return Math.max(tableLast(log)?.value.zxid ?? 0, snapshot.zxid);
}

/** The transactions after one, up to another. */
export function between({ log }: Disk, after: Zxid, until: Zxid): readonly Transaction[] {
  const later: (readonly Transaction[])[] = [];
  for (const { values } of tableChunks(log, true)) {
    if (values.at(-1)!.zxid <= after) break;
    later.push(values);
  }
  return later.reverse().flatMap((values) => values.filter(({ zxid }) => zxid > after && zxid <= until));
}

export function replayed(disk: Disk, until: Zxid): Database {
  return between(disk, disk.snapshot.zxid, until).reduce(
    (database, transaction) => applied(database, transaction),
    disk.snapshot.database,
  );
}

/** Persists the disk's new contents. */
export function written(self: Process, state: ServerState, disk: Disk): ServerState {
  self.persist(disk);
  return { ...state, disk };
}

export function logged(self: Process, state: ServerState, transaction: Transaction): ServerState {
  return written(self, state, { ...state.disk, log: tableSet(state.disk.log, logKey(transaction.zxid), transaction) });
}

/** Truncates the log after a transaction; no majority has the rest. */
export function truncated(self: Process, state: ServerState, zxid: Zxid): ServerState {
  const { log } = state.disk;
  const kept = tableValues(log).filter((transaction) => transaction.zxid <= zxid);
  const after = written(self, state, { ...state.disk, log: tableFrom(tableKeys(log).slice(0, kept.length), kept) });
  return state.delivered <= zxid ? after : { ...after, delivered: zxid, database: replayed(after.disk, zxid) };
}

/** Replaces a long log with a snapshot of the delivered transactions. */
export function condensed(self: Process, state: ServerState): ServerState {
  const { disk, delivered, database } = state;
  if (between(disk, disk.snapshot.zxid, delivered).length < self.config.snapCount) return state;
  const old = tableValues(disk.log).filter(({ zxid }) => zxid <= delivered).length - KEPT;
  const transactions = tableValues(disk.log);
  const shorter =
    old <= 0
      ? disk
      : {
          ...disk,
          log: tableFrom(tableKeys(disk.log).slice(old), transactions.slice(old)),
          dropped: transactions[old - 1]!.zxid,
        };
  self.note('zookeeper.snapshot', { node: self.id, zxid: zxidText(delivered), nodes: database.nodes.size });
  return written(self, state, { ...shorter, snapshot: { zxid: delivered, database } });
}
