/** Invariants and metrics of replication, and the writes that are lost in modes without a guarantee. */
import type { Note, Notes } from '../../../core/model/note.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Invariant, WorldView, Metric } from '../../../core/model/invariant.ts';
import { lookUp } from '../../../core/util/names.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { stateOf, offUnless } from '../../shared/folds/access.ts';
import { counter, notesIn } from '../../shared/folds/notes.ts';
import { SERVICE } from '../../shared/layers/application.ts';
import { entryAt, type Entry } from '../../shared/layers/database-log.ts';
import { replication } from './protocol.ts';
import type { ServerState } from './state.ts';
import { checkEvents } from '../../shared/folds/checks.ts';

/** How many writes are remembered; older ones have long been replicated or lost. */
const REMEMBERED = 512;

/**
 * A write in its primary's log. `event`: the event that wrote it. `copies`: the number of replicas that had it when it
 * was confirmed; null until then.
 */
type Write = Entry & { readonly index: number; readonly event: number; readonly copies: number | null };
type Failover = { readonly node: NodeId; readonly timeline: number; readonly heard: number; readonly servers: number };
type Kept = { readonly writes: readonly Write[]; readonly told: readonly Write[]; readonly newest: Failover | null };

export function serverAt(worldView: WorldView, node: NodeId): ServerState | undefined {
  const state = stateOf(replication, worldView, node);
  return state && state.role !== 'client' && state.role !== 'monitor' ? state : undefined;
}

const sameWrite = (a: Write, b: Notes['replication.confirm']): boolean =>
  a.timeline === b.timeline && a.index === b.index;

function remember({ writes, told, newest }: Kept, { key, args }: Note, { event }: TapeEvent): Kept {
  switch (key) {
    case 'replication.write':
      return { writes: [...writes, { ...args, event, copies: null }].slice(-REMEMBERED), told, newest };
    case 'replication.confirm':
      return {
        writes: writes.map((each) => (sameWrite(each, args) ? { ...each, copies: args.copies } : each)),
        told,
        newest,
      };
    case 'replication.done': {
      const done = writes.findLast(
        ({ client, number, copies }) => client === args.node && number === args.number && copies !== null,
      );
      return done
        ? { writes: writes.filter((each) => each !== done), told: [...told, done].slice(-REMEMBERED), newest }
        : { writes, told, newest };
    }
    case 'replication.promote': {
      const { node, timeline, heard, servers } = args;
      return { writes, told, newest: { node, timeline, heard, servers } };
    }
    default:
      return { writes, told, newest };
  }
}

const kept: Invariant<Kept> = {
  name: 'replication.kept',
  source:
    'MySQL 8.4 Reference Manual, section 19.4.10: a commit that was acknowledged by a replica is on two servers; a failover then takes the one that has most',
  on: ['replication.write', 'replication.confirm', 'replication.done', 'replication.promote'],
  initial: { writes: [], told: [], newest: null },
  step(value, event, worldView, broken) {
    const after = notesIn(event).reduce((all, note) => remember(all, note, event), value);
    const { newest } = after;
    const primary = newest && serverAt(worldView, newest.node);
    if (!newest || primary?.role !== 'primary') return after;
    const lost = after.told.filter(
      ({ timeline, index }) => timeline < newest.timeline && entryAt(primary.log, index)?.timeline !== timeline,
    );
    for (const { client, number, copies, event: from } of lost) {
      // A write with two copies must survive a failover that misses one server.
      const promised = (copies ?? 0) > 0 && newest.heard >= newest.servers - 1;
      broken(
        { node: newest.node, client, number },
        { missing: { node: newest.node, from }, ...(!promised && { allowed: true }) },
      );
    }
    return lost.length === 0 ? after : { ...after, told: after.told.filter((each) => !lost.includes(each)) };
  },
};

const sameLog = checkEvents({
  name: 'replication.same-log',
  source: 'PostgreSQL 17, section 25.3.6: each place of a timeline is written once',
  on: ['replication.receive'],
  check({ node }, worldView, broken) {
    const own = node === null ? undefined : serverAt(worldView, node);
    const last = own && entryAt(own.log, own.log.length);
    if (!own || !last) return;
    for (const other of worldView.nodes) {
      const there = entryAt(serverAt(worldView, other)?.log ?? own.log, own.log.length);
      if (there?.timeline === last.timeline && (there.client !== last.client || there.number !== last.number)) {
        broken({ node, other, index: own.log.length });
      }
    }
  },
});

const ownWrites: Invariant<{ readonly [client: NodeId]: number }> = {
  name: 'replication.own-writes',
  source:
    'Terry and others, Session Guarantees for Weakly Consistent Replicated Data (1994), section 3.1: a read sees the earlier writes of its session',
  isOff: offUnless(replication, ({ readFrom }) => readFrom !== 'none'),
  on: ['replication.done', 'replication.write', 'replication.stale'],
  initial: {},
  step(value, event, _worldView, broken) {
    let written = value;
    for (const { key, args } of notesIn(event)) {
      if (key === 'replication.write') written = { ...written, [args.client]: event.event };
      if (key !== 'replication.stale') continue;
      const { node, from, number, value: read, own } = args;
      const last = lookUp(written, node);
      broken(
        { node, from, number, value: read },
        {
          ...(last !== undefined && { missing: { node: from, from: last } }),
          ...(own !== true && { allowed: true }),
        },
      );
    }
    return written;
  },
};

const inTime: Invariant<{ readonly [client: NodeId]: number }> = {
  name: 'replication.in-time',
  source: 'Site Reliability Engineering (2016), chapter 4: what a service wants to keep to, and nothing promises',
  isOff: offUnless(replication, ({ deadline }) => deadline > 0),
  on: ['replication.ask', 'replication.done'],
  initial: {},
  step(value, event, _worldView, broken) {
    let asked = value;
    for (const { key, args } of notesIn(event, ['replication.ask', 'replication.done'])) {
      const { node } = args;
      if (key === 'replication.ask') asked = { ...asked, [node]: event.event };
      const from = lookUp(asked, node);
      if (key === 'replication.done' && args.form === 'late') {
        const { number, took, deadline = null } = args;
        broken(
          { node, number, took, deadline },
          { allowed: true, ...(from !== undefined && { missing: { node, from } }) },
        );
      }
    }
    return asked;
  },
};

export const replicationInvariants: readonly Invariant[] = [kept, sameLog, ownWrites, inTime];

/** Null until the first read. In a system the service makes the reads, and counts them. */
const staleReads: Metric<number | null> = {
  name: 'staleReads',
  concerns: ({ processes }) => processes.every(({ protocol }) => protocol !== SERVICE),
  on: ['replication.stale', 'replication.fresh'],
  initial: null,
  step: (count, event) => (count ?? 0) + notesIn(event, ['replication.stale']).length,
  read: (count) => count,
};

export const replicationMetrics: readonly Metric[] = [
  counter('writesConfirmed', 'replication.done'),
  staleReads,
  counter('failovers', 'replication.promote'),
];

export const replicationBugs: readonly BugSwitch[] = [
  {
    name: 'sent-is-received',
    rule: 'MySQL 8.4 Reference Manual, section 19.4.10: the source waits until a replica has acknowledged that it has received the transaction',
  },
  { name: 'any-replica', rule: 'A failover promotes the replica that has most of the log' },
  { name: 'gap-ignored', rule: 'PostgreSQL 17, section 26.2: a standby applies the log without a gap' },
  {
    name: 'read-at-once',
    rule: 'MySQL 8.4 Reference Manual, section 14.18.2: WAIT_FOR_EXECUTED_GTID_SET waits until the transaction is applied',
  },
];
