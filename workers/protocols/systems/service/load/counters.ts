/** What each instance has done, counted from the notes, so that the counts outlast a restart. */
import { isObject } from '../../../../core/util/json.ts';
import { RESET } from '../../../../core/model/packet.ts';
import type { Input, NoteArgs, TapeEvent } from '../../../../core/model/event.ts';
import type { Traffic, WorldView } from '../../../../core/model/invariant.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { joinNames } from '../../../../core/util/names.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../../core/util/table.ts';
import { stateOf } from '../../../shared/folds/access.ts';
import { durationInNote } from '../../../balancing/balance/checks/metrics.ts';
import { service } from '../protocol.ts';
import { accrued } from './utilisation.ts';

/**
 * `waited`, `worked`: the sums over the jobs that were begun. `took`: over a client's requests that have ended.
 * `queued`: requests that had to wait at a balancer. `peak`: the utilisation of the busiest second.
 * `pooled`: the time that calls have waited for a connection of their pool.
 */
export type NodeCounts = {
  readonly [
    count in 'done' | 'failed' | 'refused' | 'erred' | 'queued' | 'waited' | 'worked' | 'took' | 'peak' | 'pooled'
  ]: number;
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

/** An event that is not counted yet, and those before it. */
type Uncounted = { readonly event: TapeEvent; readonly earlier: Uncounted | null; readonly length: number };

/** Events are counted in batches, which copy an instance's counts once instead of at each event. */
export type Counters = {
  readonly counts: Counts;
  readonly uncounted: Uncounted | null;
  readonly snapshots: readonly Snapshot[];
};

export const noNodeCounts: NodeCounts = {
  done: 0,
  failed: 0,
  refused: 0,
  erred: 0,
  queued: 0,
  waited: 0,
  worked: 0,
  took: 0,
  peak: 0,
  pooled: 0,
};
export const firstSnapshot: Snapshot = {
  time: 0,
  nodes: emptyTable(),
  calls: emptyTable(),
  busy: emptyTable(),
  traffic: emptyTable(),
};
export const noCounters: Counters = {
  counts: { nodes: emptyTable(), calls: emptyTable() },
  uncounted: null,
  snapshots: [firstSnapshot],
};

const SNAPSHOTS_A_WINDOW = 4;
const BATCH = 256;

type Draft<Value> = { -readonly [Key in keyof Value]: Value[Key] };
type Change = (counts: Draft<NodeCounts>, args: NoteArgs, input: Input) => void;
const refuse: Change = (counts) => counts.refused++;
const end: Change = (counts, args) => (counts.took += durationInNote(args, 'took'));

const changes = new Map<string, Change>([
  [
    'service.work',
    (counts, args) => {
      counts.waited += durationInNote(args, 'waited');
      counts.worked += durationInNote(args, 'takes');
    },
  ],
  ['service.answer', (counts) => counts.done++],
  ['broker.handle', (counts) => counts.done++],
  [
    'service.skip',
    (counts) => {
      // The broker's client reports a message that was skipped as handled too.
      counts.done--;
      counts.failed++;
    },
  ],
  [
    'service.refuse',
    (counts, { form }, input) => {
      counts.failed++;
      // An instance's own refusal answers the request at once. Any other status has come from a callee.
      const isAtOnce = input.kind === 'receive' && isObject(input.message) && input.message['kind'] === 'Request';
      if (isAtOnce && (form === 'overload' || form === 'rate-limit')) counts.refused++;
      if (form === 'error' && input.kind === 'timer') counts.erred++;
    },
  ],
  ['service.pool', (counts, args) => (counts.pooled += durationInNote(args, 'waited'))],
  ['service.done', end],
  ['service.fail', end],
  ['service.load', (counts, { percent }) => (counts.peak = Math.max(counts.peak, Number(percent) / 100))],
  ['balance.wait', (counts) => counts.queued++],
  ['balance.overflow', refuse],
  ['balance.limit', refuse],
]);

export const countedNotes = [...changes.keys(), 'service.call', 'balance.pick', 'service.return'];

/** The counts of one node while a batch changes them, and those of its calls by their destination. */
type NodeDraft = { readonly own: Draft<NodeCounts>; readonly calls: Map<string, Draft<CallCounts>> };

function countNotes({ node, input, effects }: TapeEvent, draft: NodeDraft, before: Counts): void {
  for (const effect of effects) {
    if (effect.kind !== 'note') continue;
    const { key, args } = effect;
    changes.get(key)?.(draft.own, args, input);
    const isUnconnected =
      key === 'service.return' &&
      args['form'] === 'connection' &&
      (input.kind !== 'receive' || input.message === RESET);
    if (!isUnconnected && key !== 'service.call' && key !== 'balance.pick') continue;
    const to = String(isUnconnected ? args['part'] : key === 'service.call' ? args['to'] : args['target']);
    let call = draft.calls.get(to);
    if (!call) {
      const { calls = 0, retries = 0, unconnected = 0 } = tableGet(before.calls, joinNames([node!, to])) ?? {};
      draft.calls.set(to, (call = { from: node!, to, calls, retries, unconnected }));
    }
    if (isUnconnected) call.unconnected++;
    else call.calls++;
    if (!isUnconnected && Number(args['attempt']) > 1) call.retries++;
  }
}

function countAll({ counts, uncounted }: Counters): Counts {
  const drafts = new Map<string, NodeDraft>();
  for (let next = uncounted; next; next = next.earlier) {
    const node = next.event.node!;
    let draft = drafts.get(node);
    if (!draft) {
      const { done, failed, refused, erred, queued, waited, worked, took, peak, pooled } =
        tableGet(counts.nodes, node) ?? noNodeCounts;
      drafts.set(
        node,
        (draft = {
          own: { done, failed, refused, erred, queued, waited, worked, took, peak, pooled },
          calls: new Map(),
        }),
      );
    }
    countNotes(next.event, draft, counts);
  }
  let { nodes, calls } = counts;
  for (const [node, draft] of drafts) {
    nodes = tableSet(nodes, node, draft.own);
    for (const [to, call] of draft.calls) calls = tableSet(calls, joinNames([node, to]), call);
  }
  return { nodes, calls };
}

export function takeSnapshot(counters: Counters, worldView: WorldView, time: Nanoseconds): Snapshot {
  const { nodes, calls } = countAll(counters);
  const { links, traffic } = worldView;
  const busy = worldView.nodes.reduce((table, node) => {
    const state = stateOf(service, worldView, node);
    return state && state.role !== 'balancer' ? tableSet(table, node, accrued(state, time).total) : table;
  }, emptyTable<Nanoseconds>());
  const byLink = links.reduce((table, { id }, at) => tableSet(table, id, traffic[at]!), firstSnapshot.traffic);
  return { time, nodes, calls, busy, traffic: byLink };
}

export function countEvent(before: Counters, event: TapeEvent, worldView: WorldView, window: Nanoseconds): Counters {
  const { counts, uncounted: earlier, snapshots } = before;
  const after = { counts, uncounted: { event, earlier, length: (earlier?.length ?? 0) + 1 }, snapshots };
  if (event.time >= snapshots[snapshots.length - 1]!.time + window / SNAPSHOTS_A_WINDOW) {
    const snapshot = takeSnapshot(after, worldView, event.time);
    return { counts: snapshot, uncounted: null, snapshots: [...snapshots.slice(-SNAPSHOTS_A_WINDOW), snapshot] };
  }
  return after.uncounted.length < BATCH ? after : { counts: countAll(after), uncounted: null, snapshots };
}
