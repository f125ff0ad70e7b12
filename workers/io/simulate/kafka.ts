/**
 * A cluster of Kafka with one topic and one group, as a capture shows them. No packet shows how long a consumer works
 * on a record.
 */
import { isObject, textIn, type Json, type JsonObject } from '../../core/util/json.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { kafkaSettings } from '../../protocols/brokers/kafka/settings.ts';
import { bytesOfOctets } from '../../wire/kinds/octets.ts';
import { distinct, every, median, rateOf, sum, type Message } from './messages.ts';
import type { BrokerSetup } from './setting.ts';

/** Newer versions name a topic by its id alone. Only Metadata gives its name. */
export function topicNames(messages: readonly Message[]): (topic: Json) => string {
  const field = (topic: Json, name: string): string => textIn(every(topic, name)[0]);
  const topics = messages.flatMap(({ name, fields }) => (name === 'Metadata' ? every(fields, 'Topic') : []));
  const names = new Map(topics.map((topic) => [field(topic, 'topic_id'), field(topic, 'topic_name')]));
  return (topic) => {
    const id = field(topic, 'topic_id');
    return field(topic, 'topic_name') || names.get(id) || `topic-${id.replaceAll('-', '').slice(-8)}`;
  };
}

/** Selects a message's entries for the simulated topic. */
type About = (message: Message) => readonly Json[];

function producing(about: About, produced: readonly Message[]): JsonObject {
  const { from, time, fields } = produced[0]!;
  const own = produced.filter((message) => message.from === from);
  const batches = own.map((message) => about(message));
  const count = Math.max(own.length, sum(every(batches, 'batch_size').map(Number)));
  const acks = fields['required_acks'] === -1 ? 'all' : String(Number(fields['required_acks']));
  return {
    acks,
    'enable.idempotence': acks === 'all' && every(fields, 'producer_id')[0] !== -1,
    messages: count,
    publishRate: rateOf(own.map((message) => message.time)) * (count / own.length),
    publishFrom: time,
    messageKeys: distinct(
      every(batches, 'message_key')
        .map((key) => (isObject(key) ? key['hex']! : key))
        .filter((key) => key !== ''),
    ).slice(0, 50),
    messageBytes:
      median(every(batches, 'message_value').map((value) => bytesOfOctets(value)?.length ?? 0)) ??
      kafkaSettings.messageBytes.default,
  };
}

function joining({ fields }: Message): JsonObject {
  const [offered] = every(fields, 'protocol_name');
  const { choices, default: usual } = kafkaSettings['partition.assignment.strategy'];
  const timeout = Number(fields['session_timeout']);
  return {
    'group.id': fields['consumer_group']!,
    'session.timeout.ms': timeout,
    'heartbeat.interval.ms': Math.min(kafkaSettings['heartbeat.interval.ms'].default, Math.ceil(timeout / 3)),
    'partition.assignment.strategy': choices.find((choice) => choice === offered) ?? usual,
  };
}

/** @returns null if the capture has no producer */
export function kafkaSetting(messages: readonly Message[]): BrokerSetup | null {
  const requests = messages.filter(({ fields }) => 'api_version' in fields);
  const [first] = every(requests.find(({ name }) => name === 'Produce')?.fields ?? null, 'Topic');
  if (first === undefined) return null;
  const nameOf = topicNames(messages);
  const topic = nameOf(first);
  const about: About = ({ fields }) => every(fields, 'Topic').filter((one) => nameOf(one) === topic);
  // A follower receives no requests, but identifies itself when it fetches.
  const copying = requests.filter(({ name, fields }) => name === 'Fetch' && Number(fields['replica_id']) >= 0);
  const brokers = distinct([...requests.map(({ to }) => to), ...copying.map(({ from }) => from)]);
  const sent = (kind: string): readonly Message[] =>
    requests.filter(({ name, from }) => name === kind && !brokers.includes(from));
  const produced = sent('Produce').filter((message) => about(message).length > 0);
  if (produced.length === 0) return null;
  const producers = distinct(produced.map(({ from }) => from));
  const joined = sent('JoinGroup').find(({ fields }) => 'session_timeout' in fields);
  const consumers = distinct([...sent('JoinGroup'), ...sent('Fetch')].map(({ from }) => from)).filter(
    (node) => !producers.includes(node),
  );
  const partitions = every(
    [...messages.filter(({ name }) => name === 'Metadata'), ...produced].map((message) => about(message)),
    'Partition',
  );
  const most = (of: (partition: Json) => number): number =>
    partitions.reduce<number>((highest, partition) => Math.max(highest, of(partition)), 1);
  const followers = distinct(copying.filter(({ to }) => to === produced[0]!.to).map(({ from }) => from));
  const replicas =
    every(partitions, 'replica_id').length > 0
      ? most((partition) => every(partition, 'replica_id').length)
      : 1 + followers.length;
  return {
    protocol: 'kafka',
    brokers,
    clients: [...producers, ...consumers],
    config: {
      brokers,
      producers,
      consumers,
      topic,
      'num.partitions': Math.min(
        kafkaSettings['num.partitions'].maximum,
        most((partition) => Number(every(partition, 'partition_id')[0]) + 1),
      ),
      'default.replication.factor': Math.min(brokers.length, replicas),
      'offsets.topic.num.partitions': 1,
      'offsets.topic.replication.factor': Math.min(brokers.length, 3),
      'auto.offset.reset': 'earliest',
      handling: [MILLISECOND],
      ...producing(about, produced),
      ...(joined && joining(joined)),
    },
  };
}
