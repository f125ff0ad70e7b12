/** Committed offsets: the group coordinator writes them to `__consumer_offsets`, and its successor loads them. */
import { tableForEach, tableGet, tableKeys, tableKeysWhere, tableSet } from '../../../../core/util/table.ts';
import { getOrInsert } from '../../../../core/util/map.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { allBatches, read, type Batch } from '../log.ts';
import { coordinatorPartition, isOf, OFFSETS } from '../topics.ts';
import { answerOnceStored, coordinates, groupOf, noGroup, refusal, watchSessions } from './coordinator.ts';
import { appendTo, wrote } from './producing.ts';
import { isCommitted, ownBatch } from '../records.ts';
import type { ErrorName, OffsetOf, RequestBody } from '../messages.ts';
import type { BrokerState, Group, Process, Replica } from '../state.ts';

type Of<Kind extends RequestBody['kind']> = Extract<RequestBody, { kind: Kind }>;

/** The key of a group's committed offset in a partition. */
export function offsetKey(group: string, partition: string): string {
  return `${group} ${partition}`;
}

/** The chart of lags asks for every group and partition after most events. */
const unreplicated = new WeakMap<BrokerState['replicas'], readonly Replica[]>();

/** The replicas of `__consumer_offsets` with records above their high watermark. */
function listUnreplicated(replicas: BrokerState['replicas']): readonly Replica[] {
  return getOrInsert(unreplicated, replicas, () =>
    tableKeysWhere(replicas, ({ log, highWatermark }) => highWatermark < log.end)
      .filter((partition) => isOf(OFFSETS, partition))
      .map((partition) => tableGet(replicas, partition)!),
  );
}

/**
 * The committed offset under `key`, ignoring a commit that still waits for the in-sync replicas: such a commit is not
 * acknowledged yet, and is lost if the broker is cut off.
 */
export function replicatedOffset({ offsets, replicas }: BrokerState, key: string): number | undefined {
  const hasKey = (batch: Batch): boolean => batch.entries.some((entry) => entry.key === key);
  const waiting = listUnreplicated(replicas).find(({ log, highWatermark }) =>
    read(log, highWatermark, log.end, Infinity).some((batch) => !batch.transactional && hasKey(batch)),
  );
  if (!waiting) return tableGet(offsets, key)?.offset;
  const isReplicated = (batch: Batch): boolean => batch.base < waiting.highWatermark && hasKey(batch);
  const batch = waiting.log.chunks.findLast((chunk) => chunk.findLast(isReplicated))?.findLast(isReplicated);
  const data = batch?.entries.findLast((entry) => entry.key === key)?.data;
  return isCommitted(data) ? data.offset : undefined;
}

/**
 * An offset commit is an ordinary record, acknowledged once all in-sync replicas have it. A transactional one takes
 * effect when its transaction commits.
 */
export function commitOffsets(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  asked: Of<'OffsetCommit'> | Of<'TxnOffsetCommit'>,
): BrokerState {
  const { group, offsets } = asked;
  const about = offsets.map(({ partition }) => partition);
  const kind = asked.kind === 'OffsetCommit' ? 'OffsetCommitResponse' : 'TxnOffsetCommitResponse';
  const error = commitRefusal(self, state, asked);
  const response = { kind, error, partitions: about } as const;
  if (error !== 'NONE') return answerOnceStored(self, state, { from, id, group }, response);
  const partition = coordinatorPartition('group', group, self.config);
  const by =
    asked.kind === 'OffsetCommit' ? {} : { producer: asked.producer, producerEpoch: asked.epoch, transactional: true };
  const records = offsets.map(({ partition: of, offset, epoch = -1 }) => ({
    key: offsetKey(group, of),
    data: { offset, epoch },
  }));
  const [after] = appendTo(self, state, partition, ownBatch(self, records, by), false);
  const known =
    asked.kind === 'OffsetCommit'
      ? records.reduce((table, { key, data }) => tableSet(table, key, data), after.offsets)
      : after.offsets;
  const written = wrote(self, { ...after, offsets: known }, [partition], null);
  return answerOnceStored(self, written, { from, id, group }, response);
}

/** `ClassicGroup.validateOffsetCommit`. */
function commitRefusal(
  self: Process,
  state: BrokerState,
  asked: Of<'OffsetCommit'> | Of<'TxnOffsetCommit'>,
): ErrorName {
  const error = refusal(self, state, asked);
  if (error !== 'NONE') return error;
  const isCompleting = groupOf(state, asked.group).phase === 'CompletingRebalance';
  return isCompleting && asked.kind === 'OffsetCommit' ? 'REBALANCE_IN_PROGRESS' : 'NONE';
}

/** Applies the offsets that a producer wrote in its transaction, now that the transaction has committed. */
export function applyTransaction(state: BrokerState, partition: string, producer: number, first: number): BrokerState {
  const log = tableGet(state.replicas, partition)!.log;
  const written = read(log, first, log.end, Infinity).filter(
    (batch) => batch.producer === producer && batch.transactional,
  );
  return { ...state, offsets: written.reduce(withOffsets, state.offsets) };
}

function withOffsets(offsets: BrokerState['offsets'], { entries }: Batch): BrokerState['offsets'] {
  return entries.reduce((table, { key, data }) => (isCommitted(data) ? tableSet(table, key, data) : table), offsets);
}

export function fetchOffsets(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  { group, partitions }: Of<'OffsetFetch'>,
): BrokerState {
  const keys = partitions.map((partition) => offsetKey(group, partition));
  const replica = tableGet(state.replicas, coordinatorPartition('group', group, self.config));
  const unstable = replica && isInOpenTransaction(replica, keys) ? 'UNSTABLE_OFFSET_COMMIT' : 'NONE';
  const { protocol, members } = groupOf(state, group);
  const mayAsk = protocol === 'classic' || members.some(({ node }) => node === from);
  const verdict = mayAsk ? unstable : 'UNKNOWN_MEMBER_ID';
  const error = coordinates(self, state, group) ? verdict : 'NOT_COORDINATOR';
  const offsets = partitions.map((partition, at): OffsetOf => ({
    partition,
    ...(tableGet(state.offsets, keys[at]!) ?? { offset: -1 }),
  }));
  return answerOnceStored(self, state, { from, id, group }, { kind: 'OffsetFetchResponse', error, offsets });
}

/** A new owner of a partition waits for the transaction in which the old one has committed its offset (KIP-447). */
function isInOpenTransaction({ log, written }: Replica, keys: readonly string[]): boolean {
  return tableKeys(written).some((producer) => {
    const { first } = tableGet(written, producer)!;
    const batches = first === null ? [] : read(log, first, log.end, Infinity);
    return batches.some(
      (batch) => String(batch.producer) === producer && batch.entries.some(({ key }) => keys.includes(key)),
    );
  });
}

/** A new coordinator loads its predecessor's records. Each member's session timeout starts again. */
export function load(self: Process, state: BrokerState, partition: string): BrokerState {
  const log = tableGet(state.replicas, partition)?.log;
  if (!log) return state;
  let { offsets, groups } = state;
  const open = new Map<number, readonly Batch[]>();
  for (const batch of allBatches(log)) {
    if (batch.control) {
      if (batch.control === 'commit') offsets = (open.get(batch.producer) ?? []).reduce(withOffsets, offsets);
      open.delete(batch.producer);
    } else if (batch.transactional) open.set(batch.producer, [...(open.get(batch.producer) ?? []), batch]);
    else offsets = withOffsets(offsets, batch);
    for (const { key, data } of batch.entries) {
      if (data !== undefined && !isCommitted(data)) groups = tableSet(groups, key, restored(self, data as Group));
    }
  }
  tableForEach(groups, (group, name) => watchSessions(self, name, group));
  return { ...state, offsets, groups };
}

function restored(self: Process, { protocol, generation, assignmentEpoch, leader, members }: Group): Group {
  return {
    ...noGroup,
    protocol,
    phase: members.length > 0 ? 'Stable' : 'Empty',
    generation,
    assignmentEpoch,
    leader,
    members: members.map((each) => ({ ...each, until: self.monotonic + each.session, joining: null, syncing: null })),
  };
}
