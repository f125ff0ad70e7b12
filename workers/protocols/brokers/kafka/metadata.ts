/**
 * The cluster's metadata, derived from the metadata log, which all brokers replay in the same order (KIP-500, KIP-631).
 */
import { emptyTable, tableForEach, tableGet, tableSet } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { declaredTopics, OFFSETS, partitionName, topicOf, topicSetting, TRANSACTIONS } from './topics.ts';
import type { Config, Metadata, MetadataRecord, Partition, Registration } from './state.ts';

/** A topic whose partitions are spread over the brokers in turn. */
export function topicRecord(config: Config, topic: string, brokers: readonly NodeId[]): MetadataRecord {
  const copies = Math.min(brokers.length, topicSetting(config, topic, 'replication.factor'));
  const replicas = Array.from({ length: topicSetting(config, topic, 'partitions') }, (_item, number) =>
    Array.from({ length: copies }, (_copy, at) => brokers[(number + at) % brokers.length]!),
  );
  return { kind: 'topic', topic, replicas };
}

/** The initial metadata: the declared topics exist, and each partition's first replica leads it. */
export function firstMetadata(config: Config): Metadata {
  const { brokers } = config;
  const topics = [...declaredTopics(config), OFFSETS, ...(config['transactional.id'] === '' ? [] : [TRANSACTIONS])];
  return topics
    .map((topic) => topicRecord(config, topic, brokers))
    .reduce(applyRecord, {
      brokers: brokers.map((node) => ({ node, incarnation: 0, fenced: false })),
      partitions: emptyTable<Partition>(),
    });
}

export function hasTopic({ partitions }: Metadata, topic: string): boolean {
  return tableGet(partitions, partitionName(topic, 0)) !== undefined;
}

/** The partitions of those of these topics that exist, in the order of their numbers. */
export function partitionsIn({ partitions }: Metadata, topics: readonly string[]): readonly string[] {
  const names: string[] = [];
  for (const topic of new Set(topics)) {
    for (let number = 0, name; tableGet(partitions, (name = partitionName(topic, number))); number++) names.push(name);
  }
  return names;
}

export function liveBrokers({ brokers }: Metadata): readonly NodeId[] {
  return brokers.filter(({ fenced }) => !fenced).map(({ node }) => node);
}

/** A restarted broker does nothing until its registration is in the metadata log. */
export function isRegistered(broker: {
  readonly metadata: Metadata;
  readonly id: NodeId;
  readonly incarnation: number;
}): boolean {
  return registrationOf(broker.metadata, broker.id)?.incarnation === broker.incarnation;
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
      // A restarted broker's log may be shorter than before, so it loses its leaderships on registering (KIP-966).
      const known = withRegistration(metadata, record.node, { incarnation: record.incarnation, fenced: true });
      return changes(known, { unclean: () => false, anybody: false }).reduce(applyRecord, known);
    }
    case 'fence':
    case 'unfence':
      // A record about an earlier incarnation of the broker is void.
      if (registrationOf(metadata, record.node)?.incarnation !== record.incarnation) return metadata;
      return withRegistration(metadata, record.node, { fenced: record.kind === 'fence' });
    case 'topic': {
      if (hasTopic(metadata, record.topic)) return metadata;
      const partitions = record.replicas.reduce((table, replicas, number) => {
        const partition = { replicas, isr: replicas, leader: replicas[0] ?? null, epoch: 0, version: 0 };
        return tableSet(table, partitionName(record.topic, number), partition);
      }, metadata.partitions);
      return { ...metadata, partitions };
    }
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
 * The changes that fenced brokers cause. They leave the ISR, except its last member, and lose their leaderships to the
 * next in-sync replica in assignment order. If none is alive, unclean election may choose an out-of-sync replica, and
 * the records that it lacks are lost.
 */
export function changes(
  metadata: Metadata,
  { unclean, anybody }: { readonly unclean: (topic: string) => boolean; readonly anybody: boolean },
): readonly MetadataRecord[] {
  const live = new Set(liveBrokers(metadata));
  const records: MetadataRecord[] = [];
  tableForEach(metadata.partitions, (was, partition) => {
    const isr = remaining(was, live);
    const isLed = was.leader !== null && live.has(was.leader);
    const able = was.replicas.filter((node) => live.has(node));
    const clean = anybody ? able.at(-1) : able.find((node) => isr.includes(node));
    const leader = isLed ? was.leader : (clean ?? (unclean(topicOf(partition)) ? able[0] : undefined) ?? null);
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

/** The changes that give each partition back to its first replica, the preferred leader, where that is in sync. */
export function preferredElections(metadata: Metadata): readonly MetadataRecord[] {
  const live = liveBrokers(metadata);
  const records: MetadataRecord[] = [];
  tableForEach(metadata.partitions, ({ replicas: [preferred], leader, isr, version }, partition) => {
    if (preferred === undefined || preferred === leader || !isr.includes(preferred)) return;
    if (live.includes(preferred)) {
      records.push({ kind: 'partition', partition, version, leader: preferred, isr, unclean: false });
    }
  });
  return records;
}

/** The live part of the ISR. If no member is alive, the last leader stays in it. */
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
