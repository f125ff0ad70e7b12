/** Topics, their partitions, and their settings, which default to the broker's. */
import { partitionOfGroup } from './clients/murmur2.ts';
import type { Config } from './state.ts';

export const OFFSETS = '__consumer_offsets';
export const TRANSACTIONS = '__transaction_state';

export function partitionName(topic: string, number: number): string {
  return `${topic}-${number}`;
}

export function topicOf(partition: string): string {
  return partition.slice(0, partition.lastIndexOf('-'));
}

/** Whether a partition is one of this topic's. */
export function isOf(topic: string, partition: string): boolean {
  return partition.lastIndexOf('-') === topic.length && partition.startsWith(topic);
}

/** Whether the partition belongs to an internal topic. Those are always compacted. */
export function isInternal(partition: string): boolean {
  return isOf(OFFSETS, partition) || isOf(TRANSACTIONS, partition);
}

/** The internal partition of a group or a transactional id. Its leader is their coordinator. */
export function coordinatorPartition(of: 'group' | 'transaction', key: string, config: Config): string {
  return partitionName(
    of === 'group' ? OFFSETS : TRANSACTIONS,
    partitionOfGroup(key, config['offsets.topic.num.partitions']),
  );
}

type Topic = Required<Config['topics'][number]>;
type TopicSetting = Exclude<keyof Topic, 'name'>;

/** The broker's setting that is the default of each setting of a topic (`ServerTopicConfigSynonyms`). */
const brokerDefaults: { readonly [Name in TopicSetting]: (config: Config) => Topic[Name] } = {
  partitions: (config) => config['num.partitions'],
  'replication.factor': (config) => config['default.replication.factor'],
  'min.insync.replicas': (config) => config['min.insync.replicas'],
  'unclean.leader.election.enable': (config) => config['unclean.leader.election.enable'],
  'max.message.bytes': (config) => config['message.max.bytes'],
  'cleanup.policy': (config) => config['log.cleanup.policy'],
  'segment.bytes': (config) => config['log.segment.bytes'],
  'retention.bytes': (config) => config['log.retention.bytes'],
  'retention.ms': (config) => config['log.retention.ms'],
  'delete.retention.ms': (config) => config['log.cleaner.delete.retention.ms'],
  'min.cleanable.dirty.ratio': (config) => config['log.cleaner.min.cleanable.ratio'],
};

function overridesOf(config: Config, topic: string): Partial<Topic> | undefined {
  if (topic !== OFFSETS && topic !== TRANSACTIONS) return config.topics.find(({ name }) => name === topic);
  const partitions = config['offsets.topic.num.partitions'];
  if (topic === OFFSETS) {
    return {
      partitions,
      'cleanup.policy': 'compact',
      'replication.factor': config['offsets.topic.replication.factor'],
    };
  }
  return {
    partitions,
    'cleanup.policy': 'compact',
    'replication.factor': config['transaction.state.log.replication.factor'],
    'min.insync.replicas': config['transaction.state.log.min.isr'],
    'unclean.leader.election.enable': false,
  };
}

export function topicSetting<Name extends TopicSetting>(config: Config, topic: string, name: Name): Topic[Name] {
  return overridesOf(config, topic)?.[name] ?? brokerDefaults[name](config);
}

/** The topics that exist before a run begins, without Kafka's own. */
export function declaredTopics({ topic, output, subscribe, topics }: Config): readonly string[] {
  const listed = topics.map(({ name }) => name);
  const used = listed.length > 0 ? [] : [topic, ...subscribe, output].filter((name) => name !== '');
  return [...new Set([...listed, ...used])];
}

/** The topics that a consumer reads. */
export function subscriptionOf({ subscribe, topic }: Config): readonly string[] {
  return subscribe.length > 0 ? [...new Set(subscribe)] : [topic];
}
