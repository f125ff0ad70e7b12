/** Counters for each instance, kept from the notes so that they survive a restart. */
import { keysOfReaders, readNote, type NoteReaders } from '../../../shared/folds/notes.ts';
import { isNote, type NoteKey } from '../../../../core/model/note.ts';
import type { NoteArgs, TapeEvent } from '../../../../core/model/event.ts';
import type { Traffic, WorldView } from '../../../../core/model/invariant.ts';
import type { SystemTimes } from '../../../../core/model/presentation/system.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { Mutable } from '../../../../core/util/json.ts';
import { joinNames } from '../../../../core/util/names.ts';
import { emptyTable, tableGet, tableMap, tableSet, tableValues, type Table } from '../../../../core/util/table.ts';
import { configOf, stateOf } from '../../../shared/folds/access.ts';
import { service } from '../protocol.ts';
import { attributeEvent, noAttribution, type Attribution } from './attribution.ts';
import { failureNotes, isFailedCall } from './failures.ts';
import { busyTimes, type BusyTimes } from './utilisation.ts';

/** `peak`: the utilisation of the busiest second. `takenOut`: by a balancer or control plane. */
export type NodeCounts = Readonly<Record<'done' | 'failed' | 'peak' | 'takenOut', number>>;

/** The attempts from one node to another, or to a store. */
export type CallCounts = {
  readonly from: string;
  readonly to: string;
  readonly calls: number;
  readonly retries: number;
  readonly failed: number;
};

/** The counts at one time, with data from the world view: each instance's busy time, and each link's counters. */
export type Snapshot = {
  readonly nodes: Table<NodeCounts>;
  readonly calls: Table<CallCounts>;
  readonly time: Nanoseconds;
  readonly busy: Table<BusyTimes>;
  readonly traffic: Table<readonly Traffic[]>;
  readonly siteTotals: Attribution['byPlace'];
};

/** The counts of one node, and those of its calls by their destination. */
type OfNode = { readonly own: Mutable<NodeCounts>; calls: Table<Mutable<CallCounts>> };

/** Mutated in place. */
export type Counters = { nodes: Table<OfNode>; attribution: Attribution };

export const noNodeCounts: NodeCounts = { done: 0, failed: 0, peak: 0, takenOut: 0 };
export const firstSnapshot: Snapshot = {
  time: 0,
  nodes: emptyTable(),
  calls: emptyTable(),
  busy: emptyTable(),
  traffic: emptyTable(),
  siteTotals: emptyTable(),
};
export const noCounters: Counters = { nodes: emptyTable(), attribution: noAttribution };

export function copyCounters({ nodes, attribution }: Counters): Counters {
  const copies = tableMap(nodes, ({ own, calls }) => ({
    own: { ...own },
    calls: tableMap(calls, (call) => ({ ...call })),
  }));
  return { nodes: copies, attribution };
}

const changes: NoteReaders<Mutable<NodeCounts>, unknown> = {
  'service.answer': (counts) => counts.done++,
  'broker.handle': (counts) => counts.done++,
  'service.skip': (counts) => {
    // The broker's client reports a message that was skipped as handled too.
    counts.done--;
    counts.failed++;
  },
  'service.refuse': (counts) => counts.failed++,
  'service.load': (counts, { percent }) => (counts.peak = Math.max(counts.peak, percent / 100)),
};

const aboutOthers: readonly NoteKey[] = ['service.call', 'balance.pick', 'balance.down', 'service.deregister'];
export const countedNotes = [...new Set<NoteKey>([...keysOfReaders(changes), ...aboutOthers, ...failureNotes])];

function countsOfCall(ofNode: OfNode, from: string, args: NoteArgs): Mutable<CallCounts> {
  // A call that fails at a breaker or in a pool's queue names only the part.
  const to = String(args.to ?? args.target ?? args.part);
  let counts = tableGet(ofNode.calls, to);
  if (!counts) ofNode.calls = tableSet(ofNode.calls, to, (counts = { from, to, calls: 0, retries: 0, failed: 0 }));
  return counts;
}

function countsOf(counters: Counters, node: string): OfNode {
  let ofNode = tableGet(counters.nodes, node);
  if (!ofNode) {
    ofNode = { own: { ...noNodeCounts }, calls: emptyTable() };
    counters.nodes = tableSet(counters.nodes, node, ofNode);
  }
  return ofNode;
}

function countNotes(counters: Counters, { node, effects }: TapeEvent): void {
  const ofNode = countsOf(counters, node!);
  for (const effect of effects) {
    if (!isNote(effect)) continue;
    const { key, args } = effect;
    if (key === 'service.call' || key === 'balance.pick') {
      const counts = countsOfCall(ofNode, node!, args);
      counts.calls++;
      if (Number(args.attempt) > 1) counts.retries++;
    } else if (isFailedCall(effect)) countsOfCall(ofNode, node!, args).failed++;
    else if (key === 'balance.down') countsOf(counters, args.target).own.takenOut++;
    else if (key === 'service.deregister') countsOf(counters, String(args.instance)).own.takenOut++;
    else readNote(changes, ofNode.own, effect);
  }
}

export function measureBusy(worldView: WorldView, nodes: readonly NodeId[], time: Nanoseconds): Snapshot['busy'] {
  return nodes.reduce((table, node) => {
    const state = stateOf(service, worldView, node);
    if (!state || state.role === 'balancer') return table;
    return tableSet(table, node, busyTimes(state, configOf(service, worldView, node)!, worldView.ownTime(node, time)));
  }, emptyTable<BusyTimes>());
}

export function takeSnapshot(counters: Counters, worldView: WorldView, time: Nanoseconds): Snapshot {
  const counted = copyCounters(counters).nodes;
  const nodes = tableMap(counted, ({ own }) => own);
  const calls = tableValues(counted)
    .flatMap((ofNode) => tableValues(ofNode.calls))
    .reduce((table, call) => tableSet(table, joinNames([call.from, call.to]), call), firstSnapshot.calls);
  const { links, traffic } = worldView;
  const busy = measureBusy(worldView, worldView.nodes, time);
  const byLink = links.reduce((table, { id }, at) => tableSet(table, id, traffic[at]!), firstSnapshot.traffic);
  return { time, nodes, calls, busy, traffic: byLink, siteTotals: counters.attribution.byPlace };
}

export function countEvent(counters: Counters, event: TapeEvent, worldView: WorldView, times: SystemTimes): Counters {
  counters.attribution = attributeEvent(counters.attribution, event, worldView, times);
  countNotes(counters, event);
  return counters;
}
