/** What each instance has done, counted from the notes, so that the counts outlast a restart. */
import type { NoteArgs, TapeEvent } from '../../../../core/model/event.ts';
import type { Traffic, WorldView } from '../../../../core/model/invariant.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { joinNames } from '../../../../core/util/names.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../../core/util/table.ts';
import { stateOf } from '../../../shared/folds/access.ts';
import { timeOf } from '../../../balancing/balance/checks/metrics.ts';
import { service } from '../protocol.ts';
import { accrued } from './utilisation.ts';

/**
 * `waited`, `worked`: the sums over the jobs that were begun. `took`: over a client's requests that have ended.
 * `queued`: requests that had to wait at a balancer. `peak`: the utilisation of the busiest second.
 */
export type NodeCounts = {
  readonly [count in 'done' | 'failed' | 'refused' | 'queued' | 'waited' | 'worked' | 'took' | 'peak']: number;
};

/** The attempts from one node to another, or to a store. `unconnected`: those that found the connection reset. */
export type CallCounts = { readonly from: string; readonly to: string } & {
  readonly [count in 'calls' | 'retries' | 'unconnected']: number;
};

export type Counts = { readonly nodes: Table<NodeCounts>; readonly calls: Table<CallCounts> };

/** The counts at a time, with what only the world knows: each instance's busy time, and each link's counters. */
export type Snapshot = Counts & {
  readonly time: Nanoseconds;
  readonly busy: Table<Nanoseconds>;
  readonly traffic: Table<readonly Traffic[]>;
};

export type Counters = Counts & { readonly snapshots: readonly Snapshot[] };

export const noNodeCounts: NodeCounts = {
  done: 0,
  failed: 0,
  refused: 0,
  queued: 0,
  waited: 0,
  worked: 0,
  took: 0,
  peak: 0,
};
export const firstSnapshot: Snapshot = {
  time: 0,
  nodes: emptyTable(),
  calls: emptyTable(),
  busy: emptyTable(),
  traffic: emptyTable(),
};
export const noCounters: Counters = { nodes: emptyTable(), calls: emptyTable(), snapshots: [firstSnapshot] };

const SNAPSHOTS_A_WINDOW = 4;

type Change = (counts: NodeCounts, args: NoteArgs) => NodeCounts;
const refuse: Change = (counts) => ({ ...counts, refused: counts.refused + 1 });
const end: Change = (counts, args) => ({ ...counts, took: counts.took + timeOf(args, 'took') });

const changes: { readonly [note: string]: Change } = {
  'service.work': (counts, args) => ({
    ...counts,
    waited: counts.waited + timeOf(args, 'waited'),
    worked: counts.worked + timeOf(args, 'takes'),
  }),
  'service.answer': (counts) => ({ ...counts, done: counts.done + 1 }),
  'broker.handle': (counts) => ({ ...counts, done: counts.done + 1 }),
  // The broker's client reports a message that was skipped as handled too.
  'service.skip': (counts) => ({ ...counts, done: counts.done - 1, failed: counts.failed + 1 }),
  'service.refuse': (counts, { form, took }) => ({
    ...counts,
    failed: counts.failed + 1,
    // A status that comes from a callee takes time; an instance's own refusal does not.
    refused: counts.refused + Number((form === 'overload' || form === 'rate-limit') && took === 0),
  }),
  'service.done': end,
  'service.fail': end,
  'service.load': (counts, { percent }) => ({ ...counts, peak: Math.max(counts.peak, Number(percent) / 100) }),
  'balance.wait': (counts) => ({ ...counts, queued: counts.queued + 1 }),
  'balance.overflow': refuse,
  'balance.limit': refuse,
};

export const countedNotes = [...Object.keys(changes).sort(), 'service.call', 'balance.pick', 'service.return'];

function countCall(calls: Counts['calls'], from: string, to: string, attempt: number | null): Counts['calls'] {
  const key = joinNames([from, to]);
  const before = tableGet(calls, key) ?? { calls: 0, retries: 0, unconnected: 0 };
  return tableSet(calls, key, {
    from,
    to,
    calls: before.calls + Number(attempt !== null),
    retries: before.retries + Number(attempt !== null && attempt > 1),
    unconnected: before.unconnected + Number(attempt === null),
  });
}

export function takeSnapshot({ nodes, calls }: Counts, worldView: WorldView, time: Nanoseconds): Snapshot {
  const { links, traffic } = worldView;
  const busy = worldView.nodes.reduce((table, node) => {
    const state = stateOf(service, worldView, node);
    return state && state.role !== 'balancer' ? tableSet(table, node, accrued(state, time).total) : table;
  }, emptyTable<Nanoseconds>());
  const byLink = links.reduce((table, { id }, at) => tableSet(table, id, traffic[at]!), firstSnapshot.traffic);
  return { time, nodes, calls, busy, traffic: byLink };
}

export function countEvent(before: Counters, event: TapeEvent, worldView: WorldView, window: Nanoseconds): Counters {
  let { nodes, calls, snapshots } = before;
  const node = event.node!;
  for (const effect of event.effects) {
    if (effect.kind !== 'note') continue;
    const { key, args } = effect;
    const change = changes[key];
    if (change) nodes = tableSet(nodes, node, change(tableGet(nodes, node) ?? noNodeCounts, args));
    else if (key === 'service.call') calls = countCall(calls, node, String(args['to']), Number(args['attempt']));
    else if (key === 'balance.pick') calls = countCall(calls, node, String(args['target']), Number(args['attempt']));
    else if (key === 'service.return' && args['form'] === 'connection' && event.input.kind !== 'receive') {
      calls = countCall(calls, node, String(args['part']), null);
    }
  }
  if (event.time >= snapshots.at(-1)!.time + window / SNAPSHOTS_A_WINDOW) {
    snapshots = [...snapshots.slice(-SNAPSHOTS_A_WINDOW), takeSnapshot({ nodes, calls }, worldView, event.time)];
  }
  return { nodes, calls, snapshots };
}
