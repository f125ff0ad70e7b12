/**
 * A consumer: it fetches records ahead, its program takes some with each `poll` and works on them, and now and then it
 * commits how far it has got.
 */
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { timeFor } from '../../workload.ts';
import { ask, leaderOf, reachableLeader, refresh, seekLeader } from './client.ts';
import { endOf } from '../log.ts';
import { drain, enqueue, isTransactional } from './producer.ts';
import type { ResponseBody, RequestBody, Fetched, FetchOf, OffsetOf } from '../messages.ts';
import type { ClientState, ConsumerState, Process, Reading, Taken } from '../state.ts';

export const newConsumer: ConsumerState = {
  phase: 'unjoined',
  coordinator: null,
  member: '',
  generation: -1,
  reading: [],
  fetched: [],
  polled: [],
  uncommitted: [],
  handled: 0,
  polledAt: 0,
  committedAt: 0,
  rejoins: false,
};

/** The most that one answer brings (`fetch.max.bytes`). */
const RESPONSE_MAX = 52_428_800;

export function withConsumer(state: ClientState, change: Partial<ConsumerState>): ClientState {
  return state.consumes ? { ...state, consumes: { ...state.consumes, ...change } } : state;
}

// ── Fetching ──

/** Asks every leader for more of those partitions of which nothing waits here. */
export function fetchMore(self: Process, before: ClientState): ClientState {
  let state = before;
  const { reading, fetched } = state.consumes!;
  const byLeader = new Map<NodeId, FetchOf[]>();
  for (const { partition, next } of reading) {
    if (next === null || fetched.some((taken) => taken.partition === partition)) continue;
    const leader = reachableLeader(state, partition);
    if (leader === null) state = seekLeader(self, state, partition);
    else {
      byLeader.set(leader, [
        ...(byLeader.get(leader) ?? []),
        { partition, epoch: leaderOf(state, partition)!.epoch, offset: next, lastEpoch: -1 },
      ]);
    }
  }
  const {
    'fetch.max.wait.ms': wait,
    'fetch.min.bytes': minBytes,
    'max.partition.fetch.bytes': partitionBytes,
    'isolation.level': isolation,
  } = self.config;
  for (const [leader, partitions] of byLeader) {
    if (state.pending.some(({ to, request }) => to === leader && request.kind === 'Fetch')) continue;
    const request: RequestBody = {
      kind: 'Fetch',
      replica: null,
      wait: wait * MILLISECOND,
      minBytes,
      maxBytes: RESPONSE_MAX,
      partitionBytes,
      committed: isolation === 'read_committed',
      partitions,
    };
    state = ask(self, state, leader, request);
  }
  return state;
}

export function fetchedFrom(
  self: Process,
  before: ClientState,
  from: NodeId,
  asked: Extract<RequestBody, { kind: 'Fetch' }>,
  { partitions }: Extract<ResponseBody, { kind: 'FetchResponse' }>,
): ClientState {
  let state = before;
  const arrived: Taken[] = [];
  const lost: string[] = [];
  let isStale = false;
  const reading = state.consumes!.reading.map((was) => {
    const answer = partitions.find(({ partition }) => partition === was.partition);
    // Meanwhile it may have been told to read from somewhere else.
    if (!answer || asked.partitions.find(({ partition }) => partition === was.partition)?.offset !== was.next) {
      return was;
    }
    if (answer.error === 'OFFSET_OUT_OF_RANGE') {
      noteSkipped(self, answer, was.next);
      lost.push(was.partition);
      return { ...was, next: null };
    }
    isStale ||= answer.error !== 'NONE';
    if (answer.error !== 'NONE') return was;
    const records = recordsIn(answer, was.next, self.bug('aborted-read'));
    arrived.push(...records);
    const last = answer.batches.at(-1);
    return { ...was, next: last ? endOf(last) : was.next, end: Math.max(was.end, answer.highWatermark) };
  });
  for (const { partition, offset, entry } of arrived) {
    if (entry.origin !== undefined) {
      self.note('broker.deliver', {
        node: self.id,
        origin: entry.origin,
        number: entry.number!,
        group: self.config['group.id'],
        keeper: from,
        partition,
        offset,
        form: 'log',
      });
    }
  }
  state = withConsumer(state, { reading, fetched: [...state.consumes!.fetched, ...arrived] });
  if (isStale) state = refresh(self, state);
  if (lost.length > 0) state = askWhereToBegin(self, state, lost);
  return poll(self, isStale ? state : fetchMore(self, state));
}

/** Retention may have deleted the offset that it wanted. */
function noteSkipped(self: Process, { partition, start, highWatermark, markers }: Fetched, wanted: number): void {
  const reset = self.config['auto.offset.reset'];
  const offset = reset === 'earliest' ? start : highWatermark;
  const messages = offset - wanted - (markers?.[reset] ?? 0);
  if (wanted < start && messages > 0) {
    self.note('broker.skip', { node: self.id, group: self.config['group.id'], partition, messages, offset });
  }
}

/**
 * What the program gets to see of an answer: records from the wanted offset on, without those of aborted transactions.
 */
function recordsIn({ partition, batches, aborted }: Fetched, from: number, ignored: boolean): readonly Taken[] {
  const bad = new Set<number>();
  return batches.flatMap((batch) => {
    for (const { producer, first } of ignored ? [] : aborted) {
      if (producer === batch.producer && first >= batch.base && first < endOf(batch)) bad.add(producer);
    }
    if (batch.control) {
      bad.delete(batch.producer);
      return [];
    }
    if (batch.transactional && bad.has(batch.producer)) return [];
    return batch.entries.flatMap((entry) =>
      batch.base + entry.delta >= from ? [{ partition, offset: batch.base + entry.delta, entry }] : [],
    );
  });
}

/** Where nothing is committed, or what was committed is no longer there, `auto.offset.reset` says where to begin. */
export function askWhereToBegin(self: Process, before: ClientState, partitions: readonly string[]): ClientState {
  let state = before;
  const leaders = new Set(partitions.map((partition) => leaderOf(state, partition)?.leader ?? null));
  for (const leader of leaders) {
    if (leader === null) state = refresh(self, state);
    else {
      state = ask(self, state, leader, {
        kind: 'ListOffsets',
        at: self.config['auto.offset.reset'],
        partitions: partitions.filter((partition) => leaderOf(state, partition)?.leader === leader),
      });
    }
  }
  return state;
}

export function beginAt(
  self: Process,
  state: ClientState,
  offsets: readonly { readonly partition: string; readonly offset: number }[],
): ClientState {
  const reading = state.consumes!.reading.map((was): Reading => {
    const told = offsets.find(({ partition }) => partition === was.partition);
    return told && was.next === null
      ? { ...was, next: told.offset, position: told.offset, end: Math.max(was.end, told.offset) }
      : was;
  });
  return fetchMore(self, withConsumer(state, { reading }));
}

// ── Working ──

/**
 * The program takes what is there, up to `max.poll.records`. With the same call it commits what it is done with, when
 * it is time for that.
 */
export function poll(self: Process, before: ClientState): ClientState {
  const { config } = self;
  const { polled: taken, phase, uncommitted } = before.consumes!;
  // A transaction ends before the next one begins.
  if (taken.length > 0 || phase === 'left' || (isTransactional(self) && uncommitted.length > 0)) return before;
  const state = commitIfDue(self, withConsumer(before, { polledAt: self.monotonic }));
  const { fetched } = state.consumes!;
  const polled = fetched.slice(0, config['max.poll.records']);
  if (polled.length === 0 || state.consumes!.rejoins) return state;
  return work(self, withConsumer(state, { polled, fetched: fetched.slice(polled.length) }));
}

/** Works on the first record of those that it has taken. What takes no time is done at once. */
export function work(self: Process, before: ClientState): ClientState {
  let state = before;
  for (;;) {
    const [next] = state.consumes!.polled;
    if (!next) return state.consumes!.phase === 'stable' ? poll(self, fetchMore(self, state)) : state;
    const takes = next.entry.origin === undefined ? 0 : timeFor(self, next.entry.origin, next.entry.number!);
    if (takes > 0) {
      self.note('broker.work', {
        node: self.id,
        origin: next.entry.origin!,
        number: next.entry.number!,
        group: self.config['group.id'],
        takes: takes / MILLISECOND,
        form: 'log',
      });
      self.setTimer('handled', takes);
      return state;
    }
    state = done(self, state, next);
  }
}

function done(self: Process, state: ClientState, taken: Taken): ClientState {
  const { partition, offset, entry } = taken;
  const { polled, reading, uncommitted, handled } = state.consumes!;
  if (entry.origin !== undefined) {
    self.note('broker.handle', {
      node: self.id,
      origin: entry.origin,
      number: entry.number!,
      group: self.config['group.id'],
      waiting: polled.length - 1 + state.consumes!.fetched.length,
      uncommitted: uncommitted.length + 1,
      form: 'log',
    });
  }
  const { output } = self.config;
  const written =
    output === '' || entry.origin === undefined
      ? state
      : drain(self, enqueue(self, state, output, { key: entry.key, origin: entry.origin, number: entry.number! }));
  return withConsumer(written, {
    polled: polled.slice(1),
    handled: handled + 1,
    uncommitted: [...uncommitted, taken],
    reading: reading.map((was) => (was.partition === partition ? { ...was, position: offset + 1 } : was)),
  });
}

export function workedOn(self: Process, state: ClientState): ClientState {
  const [first] = state.consumes!.polled;
  return first ? work(self, done(self, state, first)) : poll(self, state);
}

// ── Committing ──

function commitIfDue(self: Process, state: ClientState): ClientState {
  const { 'enable.auto.commit': isAutomatic, 'auto.commit.interval.ms': interval } = self.config;
  const { committedAt } = state.consumes!;
  return isAutomatic && self.monotonic - committedAt < interval * MILLISECOND ? state : commit(self, state);
}

/** From where somebody else would have to go on, where that has changed. */
export function offsetsDone({ reading }: ConsumerState): readonly OffsetOf[] {
  return reading.flatMap(({ partition, position, committed, next }) =>
    next !== null && position > committed ? [{ partition, offset: position }] : [],
  );
}

/** Tells the coordinator from where somebody else would have to go on. */
export function commit(self: Process, state: ClientState): ClientState {
  const { phase, coordinator, generation, member } = state.consumes!;
  const offsets = offsetsDone(state.consumes!);
  if (isTransactional(self) || coordinator === null || generation < 0 || phase === 'left') return state;
  const after = withConsumer(state, { committedAt: self.monotonic });
  if (offsets.length === 0) return after;
  noteCommit(self, state, offsets);
  return ask(
    self,
    after,
    coordinator,
    { kind: 'OffsetCommit', group: self.config['group.id'], generation, member, offsets },
    { foreground: true },
  );
}

export function noteCommit(self: Process, state: ClientState, offsets: readonly OffsetOf[]): void {
  self.note('kafka.commit', {
    node: self.id,
    group: self.config['group.id'],
    partitions: offsets.map(({ partition }) => partition),
    offsets: offsets.map(({ offset }) => String(offset)),
    records: state.consumes!.uncommitted.length,
  });
}

export function noteCommitted(
  self: Process,
  state: ClientState,
  { offsets }: { readonly offsets: readonly OffsetOf[] },
): ClientState {
  const told = (partition: string): number => offsets.find((each) => each.partition === partition)?.offset ?? -1;
  const { reading, uncommitted } = state.consumes!;
  for (const { partition, offset, entry } of uncommitted) {
    if (offset < told(partition) && entry.origin !== undefined) {
      self.note('broker.settle', {
        node: self.id,
        form: 'log',
        origin: entry.origin,
        number: entry.number!,
        group: self.config['group.id'],
        offset,
      });
    }
  }
  return withConsumer(state, {
    reading: reading.map((was) => ({ ...was, committed: Math.max(was.committed, told(was.partition)) })),
    uncommitted: uncommitted.filter(({ partition, offset }) => offset >= told(partition)),
  });
}

/** Reads on from another offset, in every partition (`seek`). */
export function seek(self: Process, state: ClientState, offset: number): ClientState {
  const { reading } = state.consumes!;
  self.note('kafka.seek', { node: self.id, group: self.config['group.id'], offset, partitions: reading.length });
  self.clearTimer('handled');
  const next = reading.map((was) =>
    was.next === null
      ? was
      : { ...was, next: Math.min(offset, was.end), position: Math.min(offset, was.end), committed: -1 },
  );
  const pending = state.pending.filter(({ request }) => request.kind !== 'Fetch');
  return fetchMore(
    self,
    withConsumer({ ...state, pending }, { reading: next, fetched: [], polled: [], uncommitted: [] }),
  );
}
