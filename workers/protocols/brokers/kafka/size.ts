/**
 * Exact lengths of the messages, field by field (kafka.apache.org/protocol), in the newest versions that are not
 * flexible: those that clients such as kafkajs use. A test compares them with the encodings of `workers/wire`.
 */
import { utf8Length } from '../../../wire/kinds/utf8.ts';
import type { Batch } from './log.ts';
import { topicOf } from './topics.ts';
import type { Message } from './messages.ts';

export const CLIENT = 'shop';

/** A broker's host name, from its number. All names have the same length. */
export function hostOf(broker: number): string {
  return `b${(broker % 36).toString(36)}.shop.test`;
}

/** Length, API, version and correlation id of a request, and the client id; length and correlation id of an answer. */
const ASKED = 4 + 2 + 2 + 4 + text(CLIENT);
const ANSWERED = 4 + 4;

function text(value: string): number {
  return 2 + utf8Length(value);
}

function topicNames(partitions: readonly string[]): string[] {
  return partitions.map(topicOf).filter((name, at, names) => names.indexOf(name) === at);
}

/** The size of a list of topics with their partitions, at `each` bytes per partition. */
function topics(partitions: readonly string[], each: number): number {
  return topicNames(partitions).reduce((bytes, name) => bytes + text(name) + 4, 4 + partitions.length * each);
}

function topicIds(partitions: readonly string[]): number {
  return 1 + topicNames(partitions).length * (16 + 1 + 1) + 4 * partitions.length;
}

function named(items: readonly { readonly partition: string }[], each: number): number {
  return topics(
    items.map(({ partition }) => partition),
    each,
  );
}

function batches(carried: readonly Batch[]): number {
  return carried.reduce((bytes, batch) => bytes + batch.bytes, 0);
}

/** The size of a member's subscription (ConsumerProtocol, version 1): its topics and its owned partitions. */
function subscription(names: readonly string[], owned: readonly string[]): number {
  return 4 + 2 + names.reduce((bytes, name) => bytes + text(name), 4) + 4 + topics(owned, 4);
}

function assignment(partitions: readonly string[]): number {
  return 4 + 2 + topics(partitions, 4) + 4;
}

export function sizeOf(message: Message): number {
  const isAnswer = message.kind.endsWith('Response');
  return (isAnswer ? ANSWERED : ASKED) + bodyOf(message);
}

const THROTTLE_AND_ERROR = 4 + 2;

function bodyOf(message: Message): number {
  switch (message.kind) {
    case 'Metadata':
      return message.topics.reduce((bytes, topic) => bytes + text(topic), 4) + 1;
    case 'MetadataResponse': {
      // Brokers with host and port, the cluster id, the controller, and each partition's leader and replicas.
      const copies = message.leaders.reduce((bytes, { replicas, inSync }) => bytes + 4 * (replicas + inSync), 0);
      return (
        4 +
        4 +
        message.brokers * (4 + text(hostOf(1)) + 4 + 2) +
        text('x'.repeat(22)) +
        4 +
        named(message.leaders, 2 + 4 + 4 + 4 + 4 + 4 + 4) +
        new Set(message.leaders.map(({ partition }) => topicOf(partition))).size * 3 +
        copies
      );
    }
    case 'Produce':
      return (
        text(message.transactional) +
        2 +
        4 +
        named(message.batches, 4 + 4) +
        batches(message.batches.map(({ batch }) => batch))
      );
    case 'ProduceResponse':
      return named(message.results, 4 + 2 + 8 + 8 + 8) + 4;
    case 'Fetch':
      return 4 + 4 + 4 + 4 + 1 + 4 + 4 + named(message.partitions, 4 + 4 + 8 + 8 + 4) + 4 + 2;
    case 'FetchResponse':
      return (
        4 +
        2 +
        4 +
        named(message.partitions, 4 + 2 + 8 + 8 + 8 + 4 + 4 + 4) +
        message.partitions.reduce(
          (bytes, { batches: carried, aborted }) => bytes + 16 * aborted.length + batches(carried),
          0,
        )
      );
    case 'ListOffsets':
      return 4 + 1 + topics(message.partitions, 4 + 8);
    case 'ListOffsetsResponse':
      return 4 + named(message.offsets, 4 + 2 + 8 + 8);
    case 'FindCoordinator':
      return text(message.key) + 1;
    case 'FindCoordinatorResponse':
      return THROTTLE_AND_ERROR + 2 + 4 + text(message.node === null ? '' : hostOf(1)) + 4;
    case 'JoinGroup':
      return (
        text(message.group) +
        4 +
        4 +
        text(message.member) +
        text(message.instance) +
        text('consumer') +
        4 +
        text(message.strategy) +
        subscription(message.topics, message.owned)
      );
    case 'JoinGroupResponse':
      return (
        THROTTLE_AND_ERROR +
        4 +
        text(message.strategy) +
        text(message.leader) +
        text(message.member) +
        4 +
        message.members.reduce(
          (bytes, { id, instance = '', topics: names, owned }) =>
            bytes + text(id) + text(instance) + subscription(names, owned),
          0,
        )
      );
    case 'SyncGroup':
      return (
        text(message.group) +
        4 +
        text(message.member) +
        text(message.instance ?? '') +
        4 +
        message.assignments.reduce((bytes, { member, partitions }) => bytes + text(member) + assignment(partitions), 0)
      );
    case 'SyncGroupResponse':
      return THROTTLE_AND_ERROR + assignment(message.partitions);
    case 'Heartbeat':
      return text(message.group) + 4 + text(message.member) + text(message.instance ?? '');
    // These two exist only in flexible versions, where a length takes one byte and a topic id 16.
    case 'ConsumerGroupHeartbeat': {
      const texts = [message.group, message.member, message.instance ?? '', '', message.assignor, ...message.topics];
      return texts.reduce((bytes, each) => bytes + 1 + utf8Length(each), 1 + 4 + 4 + 1 + 1) + topicIds(message.owned);
    }
    case 'ConsumerGroupHeartbeatResponse':
      return 1 + THROTTLE_AND_ERROR + 1 + 1 + 4 + 4 + 1 + topicIds(message.partitions) + 1 + 1;
    case 'LeaveGroup':
      return text(message.group) + text(message.member);
    case 'OffsetCommit':
      return text(message.group) + 4 + text(message.member) + named(message.offsets, 4 + 8 + 2);
    case 'OffsetFetch':
      return text(message.group) + topics(message.partitions, 4);
    case 'OffsetFetchResponse':
      return 4 + named(message.offsets, 4 + 8 + 2 + 2) + 2;
    case 'InitProducerId':
      return text(message.transactional) + 4;
    case 'InitProducerIdResponse':
      return THROTTLE_AND_ERROR + 8 + 2;
    case 'AddPartitionsToTxn':
      return text(message.transactional) + 8 + 2 + topics(message.partitions, 4);
    case 'TxnOffsetCommit':
      return text(message.transactional) + text(message.group) + 8 + 2 + named(message.offsets, 4 + 8 + 4 + 2);
    case 'EndTxn':
      return text(message.transactional) + 8 + 2 + 1;
    case 'WriteTxnMarkers':
      return 4 + 8 + 2 + 1 + topics(message.partitions, 4) + 4;
    case 'WriteTxnMarkersResponse':
      return 4 + 8 + topics(message.partitions, 4 + 2);
    case 'OffsetCommitResponse':
    case 'AddPartitionsToTxnResponse':
    case 'TxnOffsetCommitResponse':
      return 4 + topics(message.partitions, 4 + 2);
    case 'HeartbeatResponse':
    case 'LeaveGroupResponse':
    case 'EndTxnResponse':
      return THROTTLE_AND_ERROR;
    // Between brokers and their controller: ids of 4 bytes, epochs of 8, an incarnation of 16.
    case 'BrokerRegistration':
      return 4 + text('x'.repeat(22)) + 16 + 4 + text(hostOf(1)) + 2 + 2;
    case 'BrokerHeartbeat':
      return 4 + 8 + 8 + 1 + 1;
    case 'CreateTopics':
      return 4 + text(message.topic) + 4 + 2 + 4 + 4 + 4 + 1;
    case 'AlterPartition':
      return 4 + 8 + topics([message.partition], 4 + 4 + 4 + 4 * message.isr.length + 4);
  }
}
