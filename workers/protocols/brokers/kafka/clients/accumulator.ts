/** Gathers a producer's messages into a batch for each partition, as Kafka's `RecordAccumulator` does. */
import { extended } from '../../../../core/util/json.ts';
import { appended } from '../../../../core/util/list.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import type { Entry } from '../log.ts';
import { leaderOf } from './client.ts';
import { isOf, partitionName, topicOf, topicSetting } from '../topics.ts';
import { partitionOfKey } from './murmur2.ts';
import { BATCH_HEAD, messageEntry, valueBytesOf } from '../records.ts';
import type { ClientState, ProducerState, Process, Queued } from '../state.ts';
import { withProducer } from './producer-state.ts';

/** From the metadata, or from the client's own settings until the metadata has the topic. */
export function partitionCount({ config }: Process, { leaders }: ClientState, topic: string): number {
  const known = leaders?.filter(({ partition }) => isOf(topic, partition)).length ?? 0;
  return known > 0 ? known : topicSetting(config, topic, 'partitions');
}

/** Messages that were queued for a wrong number of partitions are queued again. None of them has been sent. */
export function repartition(self: Process, before: ClientState, state: ClientState): ClientState {
  const { queue } = state.produces!;
  const isMisplaced = ({ partition }: Queued): boolean =>
    partitionCount(self, before, topicOf(partition)) !== partitionCount(self, state, topicOf(partition));
  const misplaced = queue.filter(isMisplaced);
  if (misplaced.length === 0) return state;
  return misplaced
    .flatMap(({ partition, entries }) => entries.map((entry) => ({ topic: topicOf(partition), entry })))
    .toSorted((a, b) => a.entry.number! - b.entry.number!)
    .reduce(
      (after, { topic, entry }) =>
        appendToBatch(self, after, topic, entry, entry.tombstone ? null : valueBytesOf(entry).value),
      withProducer(state, { queue: queue.filter((batch) => !misplaced.includes(batch)), sticky: null }),
    );
}

/** A message goes into the open batch of its partition, or begins a new one. */
export function appendToBatch(
  self: Process,
  state: ClientState,
  topic: string,
  { key, origin, number, cause }: Pick<Entry, 'key' | 'origin' | 'number' | 'cause'>,
  bytes: number | null,
): ClientState {
  const { config } = self;
  const produces = state.produces!;
  const [partition, sticky] = partitionFor(self, state, topic, key);
  const open = produces.queue.findLast((batch) => batch.partition === partition);
  const entryIn = (batch: Queued | undefined) =>
    messageEntry(batch?.entries.length ?? 0, batch ? self.monotonic - batch.since : 0, key, origin!, number!, bytes);
  const fits =
    open &&
    open.sequence === null &&
    open.attempts === 0 &&
    open.flying === null &&
    open.bytes + entryIn(open).bytes <= config['batch.size'];
  const placed = entryIn(fits ? open : undefined);
  const entry = cause ? { ...placed, cause } : placed;
  const grown = fits
    ? extended(open, { entries: appended(open.entries, entry), bytes: open.bytes + entry.bytes })
    : newBatch(partition, entry, self.monotonic);
  // The grown batch moves to the end of the queue; the order across partitions does not matter.
  return withProducer(state, {
    queue: appended(
      produces.queue.filter((batch) => batch !== open || !fits),
      grown,
    ),
    sticky: sticky && { ...sticky, bytes: sticky.bytes + entry.bytes },
  });
}

function newBatch(partition: string, entry: Entry, now: Nanoseconds): Queued {
  return {
    partition,
    entries: [entry],
    bytes: BATCH_HEAD + entry.bytes,
    since: now,
    sequence: null,
    attempts: 0,
    flying: null,
    after: now,
  };
}

/**
 * A key always goes to the same partition. Without one, messages stay with a partition until they would fill a batch,
 * and then go to another (KIP-794).
 */
function partitionFor(
  self: Process,
  state: ClientState,
  topic: string,
  key: string,
): readonly [string, ProducerState['sticky']] {
  const { sticky, sent, queue } = state.produces!;
  if (key !== '') return [partitionName(topic, partitionOfKey(key, partitionCount(self, state, topic))), sticky];
  if (sticky && sticky.bytes < self.config['batch.size'] && isOf(topic, sticky.partition)) {
    return [sticky.partition, sticky];
  }
  const all = Array.from({ length: partitionCount(self, state, topic) }, (_item, at) => partitionName(topic, at));
  // Partitions without a leader are passed over (`BuiltInPartitioner.nextPartition`).
  const available = all.filter((partition) => leaderOf(state, partition)?.leader !== null);
  const choices = available.length > 0 ? available : all;
  // The longer a partition's queue, the fewer lots it has (`partitioner.adaptive.partitioning.enable`).
  const queued = choices.map(
    (each) => queue.filter((batch) => batch.partition === each && batch.flying === null).length,
  );
  const longest = Math.max(...queued);
  const lots = choices.flatMap((each, at) => Array<string>(longest + 1 - queued[at]!).fill(each));
  const partition = lots[self.draw(['partition', sent], lots.length)]!;
  return [partition, { partition, bytes: 0 }];
}
