/**
 * The cluster's metadata: what follows from the records of its log, which all brokers read in the same order (KIP-500,
 * KIP-631).
 */
import { emptyTable, tableForEach, tableGet, tableSet } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { partitionOfGroup } from './clients/murmur2.ts';
import type { Config, Metadata, MetadataRecord, Partition, Registration } from './state.ts';

export const OFFSETS = '__consumer_offsets';
const TRANSACTIONS = '__transaction_state';

export function partitionName(topic: string, number: number): string {
  return `${topic}-${number}`;
}

/** Whether a partition is one of this topic's. */
export function isOf(topic: string, partition: string): boolean {
  return partition.lastIndexOf('-') === topic.length && partition.startsWith(topic);
}

export function topicPartitions({ topic: own, 'num.partitions': count }: Config, topic = own): readonly string[] {
  return Array.from({ length: count }, (_item, number) => partitionName(topic, number));
}

/**
 * Kafka keeps what it says about groups and transactions in partitions of its own; whoever leads one coordinates those
 * that fall into it.
 */
export function coordinatorPartition(of: 'group' | 'transaction', key: string, config: Config): string {
  return partitionName(
    of === 'group' ? OFFSETS : TRANSACTIONS,
    partitionOfGroup(key, config['offsets.topic.num.partitions']),
  );
}

/** Whether Kafka's own records are in it, which are compacted whatever the topics' policy is. */
export function isInternal(partition: string): boolean {
  return isOf(OFFSETS, partition) || isOf(TRANSACTIONS, partition);
}

/** What a cluster begins with: all topics are there, and each partition's first replica leads it. */
export function firstMetadata(config: Config): Metadata {
  const { brokers } = config;
  const copies = Math.min(brokers.length, config['default.replication.factor']);
  const spread = (count: number, topic: string, replicas: number): readonly (readonly [string, Partition])[] =>
    Array.from({ length: count }, (_item, number) => {
      const on = Array.from({ length: replicas }, (_copy, at) => brokers[(number + at) % brokers.length]!);
      return [partitionName(topic, number), { replicas: on, isr: on, leader: on[0] ?? null, epoch: 0, version: 0 }];
    });
  const own = config['offsets.topic.num.partitions'];
  const topics = config.output === '' ? [config.topic] : [config.topic, config.output];
  const all = [
    ...topics.flatMap((topic) => spread(config['num.partitions'], topic, copies)),
    ...spread(own, OFFSETS, copies),
    ...(config['transactional.id'] === '' ? [] : spread(own, TRANSACTIONS, copies)),
  ];
  const partitions = all.reduce(
    (table, [name, partition]) => tableSet(table, name, partition),
    emptyTable<Partition>(),
  );
  return { brokers: brokers.map((node) => ({ node, incarnation: 0, fenced: false })), partitions };
}

export function registrationOf({ brokers }: Metadata, node: NodeId): Registration | undefined {
  return brokers.find((broker) => broker.node === node);
}

function withRegistration(metadata: Metadata, node: NodeId, change: Partial<Registration>): Metadata {
  return {
    ...metadata,
    brokers: metadata.brokers.map((broker) => (broker.node === node ? { ...broker, ...change } : broker)),
  };
}

export function applyRecord(metadata: Metadata, record: MetadataRecord): Metadata {
  switch (record.kind) {
    case 'register': {
      // Its log may be shorter than it was. So it leads nothing any more, from the moment at which it is known to be
      // back (KIP-966).
      const known = withRegistration(metadata, record.node, { incarnation: record.incarnation, fenced: true });
      return changes(known, { unclean: false, anybody: false }).reduce(applyRecord, known);
    }
    case 'fence':
    case 'unfence':
      // What was said of a broker before it started again means nothing now.
      if (registrationOf(metadata, record.node)?.incarnation !== record.incarnation) return metadata;
      return withRegistration(metadata, record.node, { fenced: record.kind === 'fence' });
    case 'partition': {
      const was = tableGet(metadata.partitions, record.partition);
      if (!was || was.version !== record.version) return metadata;
      const { leader, isr } = record;
      const epoch = leader === was.leader ? was.epoch : was.epoch + 1;
      return {
        ...metadata,
        partitions: tableSet(metadata.partitions, record.partition, {
          replicas: was.replicas,
          isr,
          leader,
          epoch,
          version: was.version + 1,
        }),
      };
    }
  }
}

/**
 * The changes that fenced brokers make necessary. They leave the in-sync replicas, all but the last one, and lead
 * nothing; the next in-sync replica in the order of the assignment leads. Where none lives, one that is out of sync
 * may, if that is allowed: what it lacks is lost.
 */
export function changes(
  { brokers, partitions }: Metadata,
  { unclean, anybody }: { readonly unclean: boolean; readonly anybody: boolean },
): readonly MetadataRecord[] {
  const live = new Set(brokers.filter(({ fenced }) => !fenced).map(({ node }) => node));
  const records: MetadataRecord[] = [];
  tableForEach(partitions, (was, partition) => {
    const isr = remaining(was, live);
    const isLed = was.leader !== null && live.has(was.leader);
    const able = was.replicas.filter((node) => live.has(node));
    const clean = anybody ? able.at(-1) : able.find((node) => isr.includes(node));
    const leader = isLed ? was.leader : (clean ?? (unclean ? able[0] : undefined) ?? null);
    const isUnclean = leader !== null && !isr.includes(leader);
    if (leader === was.leader && isr.length === was.isr.length) return;
    records.push({
      kind: 'partition',
      partition,
      version: was.version,
      leader,
      isr: isUnclean ? [leader] : isr,
      unclean: isUnclean,
    });
  });
  return records;
}

/** Where nobody in sync lives any more, the last leader stays the one to wait for. */
function remaining({ isr, leader }: Partition, live: ReadonlySet<NodeId>): readonly NodeId[] {
  const left = isr.filter((node) => live.has(node));
  return left.length > 0 ? left : isr.length > 1 ? [leader !== null && isr.includes(leader) ? leader : isr[0]!] : isr;
}

export function leads(
  { metadata, id }: { readonly metadata: Metadata; readonly id: NodeId },
  partition: string,
): boolean {
  return tableGet(metadata.partitions, partition)?.leader === id;
}
