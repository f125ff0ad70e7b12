/**
 * Messages as clients and brokers write them (kafka.apache.org/protocol), in the versions whose lengths `size.ts`
 * counts.
 */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { tableGet } from '../../../core/util/table.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { alikeByTopic, assignment, hexOf, numbersByTopic, recordsOf, subscription, topics } from './compound-fields.ts';
import { CORRELATIONS } from './connections.ts';
import { CLIENT, hostOf } from './size.ts';
import type { ResponseBody, RequestBody, ErrorName, GroupMember, Message } from './messages.ts';
import type { Config, State } from './state.ts';

type Api = RequestBody['kind'];
type Of<Kind extends Message['kind']> = Extract<RequestBody | ResponseBody, { kind: Kind }>;

/** The key of each API, and the version in use. */
const apis: { readonly [kind in Api]: readonly [key: number, version: number] } = {
  Produce: [0, 7],
  Fetch: [1, 11],
  ListOffsets: [2, 3],
  Metadata: [3, 7],
  OffsetCommit: [8, 5],
  OffsetFetch: [9, 4],
  FindCoordinator: [10, 2],
  JoinGroup: [11, 5],
  Heartbeat: [12, 3],
  LeaveGroup: [13, 1],
  SyncGroup: [14, 3],
  InitProducerId: [22, 1],
  AddPartitionsToTxn: [24, 1],
  EndTxn: [26, 1],
  WriteTxnMarkers: [27, 0],
  TxnOffsetCommit: [28, 2],
  AlterPartition: [56, 0],
  // A broker forwards it to the controller in an Envelope.
  CreateTopics: [58, 0],
  BrokerRegistration: [62, 0],
  BrokerHeartbeat: [63, 0],
  ConsumerGroupHeartbeat: [68, 0],
};

const errors: { readonly [name in ErrorName]: number } = {
  NONE: 0,
  OFFSET_OUT_OF_RANGE: 1,
  NOT_LEADER_OR_FOLLOWER: 6,
  REQUEST_TIMED_OUT: 7,
  MESSAGE_TOO_LARGE: 10,
  COORDINATOR_LOAD_IN_PROGRESS: 14,
  COORDINATOR_NOT_AVAILABLE: 15,
  NOT_COORDINATOR: 16,
  NOT_ENOUGH_REPLICAS: 19,
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 20,
  ILLEGAL_GENERATION: 22,
  INCONSISTENT_GROUP_PROTOCOL: 23,
  UNKNOWN_MEMBER_ID: 25,
  REBALANCE_IN_PROGRESS: 27,
  OUT_OF_ORDER_SEQUENCE_NUMBER: 45,
  INVALID_PRODUCER_EPOCH: 47,
  INVALID_RECORD: 87,
  CONCURRENT_TRANSACTIONS: 51,
  FENCED_LEADER_EPOCH: 74,
  UNKNOWN_LEADER_EPOCH: 75,
  MEMBER_ID_REQUIRED: 79,
  FENCED_INSTANCE_ID: 82,
  UNSTABLE_OFFSET_COMMIT: 88,
  UNRELEASED_INSTANCE_ID: 111,
};

const NULL = '[ Null ]';
const PORT = 9092;

const textOrNull = (text = ''): string => (text === '' ? NULL : text);

function member({ group, generation, member: id }: GroupMember): JsonObject {
  return { consumer_group: group, generation_id: generation, member_id: id };
}

type TransactionalProducer = { readonly transactional: string; readonly producer: number; readonly epoch: number };

function producer({ transactional, producer: id, epoch }: TransactionalProducer): JsonObject {
  return { transactional_id: transactional, producer_id: id, producer_epoch: epoch };
}

const milliseconds = (time: number): number => Math.min(2_147_483_647, Math.floor(time / MILLISECOND));

function requestFields(message: RequestBody, config: Config, bytes: number): JsonObject {
  switch (message.kind) {
    case 'Produce':
      return {
        transactional_id: textOrNull(message.transactional),
        required_acks: message.acks === 'all' ? -1 : Number(message.acks),
        timeout: config['request.timeout.ms'],
        Topic: topics(message.batches, ({ batch }) => recordsOf([batch])),
      };
    case 'Fetch':
      return fetchRequest(message, config);
    case 'ListOffsets':
      return {
        replica_id: -1,
        isolation_level: message.committed ? 1 : 0,
        Topic: alikeByTopic(message.partitions, { offset_time: message.at === 'latest' ? -1 : -2 }),
      };
    case 'Metadata':
      return { Topic: message.topics.map((topic) => ({ topic_name: topic })), allow_auto_topic_creation: true };
    case 'FindCoordinator':
      return { coordinator_key: message.key, coordinator_type: message.of === 'group' ? 0 : 1 };
    case 'JoinGroup':
      return joinGroupRequest(message);
    case 'SyncGroup':
      return {
        ...member(message),
        consumer_group_instance: textOrNull(message.instance),
        'Group Assignments': {
          'Group Assignment': message.assignments.map(({ member: id, partitions }) => ({
            member_id: id,
            'member_assignment (own decoder)': assignment(partitions),
          })),
        },
      };
    case 'Heartbeat':
      return { ...member(message), consumer_group_instance: textOrNull(message.instance) };
    case 'LeaveGroup':
      return { consumer_group: message.group, member_id: message.member };
    case 'OffsetCommit':
      return { ...member(message), Topic: topics(message.offsets, ({ offset }) => ({ offset, metadata: NULL })) };
    case 'OffsetFetch':
      return { consumer_group: message.group, Topics: { Topic: numbersByTopic(message.partitions) } };
    case 'InitProducerId':
      return {
        transactional_id: textOrNull(message.transactional),
        transaction_timeout: milliseconds(message.timeout),
      };
    case 'AddPartitionsToTxn':
      return { ...producer(message), Topics: { Topic: numbersByTopic(message.partitions) } };
    case 'TxnOffsetCommit':
      return {
        ...producer(message),
        consumer_group: message.group,
        Topics: { Topic: topics(message.offsets, ({ offset }) => ({ offset, leader_epoch: -1, metadata: NULL })) },
      };
    case 'EndTxn':
      return { ...producer(message), transaction_result: message.commit };
    case 'WriteTxnMarkers':
      return {
        Marker: [
          {
            producer_id: message.producer,
            producer_epoch: message.epoch,
            transaction_result: message.commit,
            Topic: numbersByTopic(message.partitions),
            coordinator_epoch: 0,
          },
        ],
      };
    // Messages to the controller, and those of the consumer protocol, have no byte-level description.
    default:
      return { data: { hex: hexOf(0, bytes) } };
  }
}

function fetchRequest(message: Of<'Fetch'>, config: Config): JsonObject {
  const each = config['max.partition.fetch.bytes'];
  const Topic = topics(message.partitions, ({ epoch, offset }) => ({
    leader_epoch: epoch,
    offset,
    log_start_offset: -1,
    max_bytes: each,
  }));
  return {
    replica_id: message.replica === null ? -1 : brokerNumber(message.replica, config),
    max_wait_time: milliseconds(message.wait),
    min_bytes: message.minBytes,
    max_bytes: message.maxBytes,
    isolation_level: message.committed ? 1 : 0,
    fetch_session_id: 0,
    fetch_session_epoch: -1,
    Topic,
    rack: '',
  };
}

function joinGroupRequest(message: Of<'JoinGroup'>): JsonObject {
  const protocol = {
    protocol_name: message.strategy,
    'protocol_metadata (own decoder)': subscription(message.topics, message.owned),
  };
  return {
    consumer_group: message.group,
    session_timeout: milliseconds(message.session),
    rebalance_timeout: milliseconds(message.patience),
    member_id: message.member,
    consumer_group_instance: textOrNull(message.instance),
    protocol_type: 'consumer',
    'Group Protocols': { 'Group Protocol': [protocol] },
  };
}

function brokerNumber(node: NodeId, { brokers }: Config): number {
  return brokers.indexOf(node) + 1;
}

function metadata(
  { brokers: count, leaders }: Extract<ResponseBody, { kind: 'MetadataResponse' }>,
  config: Config,
  state: State,
): JsonObject {
  const known = state.role === 'broker' ? state.metadata.partitions : null;
  const topicsOf = topics(leaders, ({ partition, leader, epoch, replicas, inSync }) => {
    const at = known && tableGet(known, partition);
    const numbers = (nodes: readonly NodeId[] = []): readonly number[] =>
      nodes.map((node) => brokerNumber(node, config));
    return {
      error: 0,
      leader_id: leader === null ? -1 : brokerNumber(leader, config),
      leader_epoch: epoch,
      Replicas: { replica_id: numbers(at?.replicas).slice(0, replicas) },
      'Caught-Up Replicas': { isr_id: numbers(at?.isr).slice(0, inSync) },
      'Offline Replicas': { offline_id: [] },
    };
  });
  return {
    throttle_time: 0,
    'Broker Metadata': {
      Broker: Array.from({ length: count }, (_item, at) => ({
        node_id: at + 1,
        host: hostOf(at + 1),
        port: PORT,
        rack: NULL,
      })),
    },
    cluster_id: 'x'.repeat(22),
    node_id: 1,
    'Topic Metadata': { Topic: topicsOf.map((topic) => ({ error: 0, is_internal: false, ...topic })) },
  };
}

function responseFields(message: ResponseBody, config: Config, state: State, bytes: number): JsonObject {
  const error = 'error' in message ? errors[message.error] : 0;
  const head = { throttle_time: 0, error };
  switch (message.kind) {
    case 'MetadataResponse':
      return metadata(message, config, state);
    case 'ProduceResponse':
      return {
        Topic: topics(message.results, ({ error: why, offset }) => ({
          error: errors[why],
          offset,
          offset_time: -1,
          log_start_offset: 0,
        })),
        throttle_time: 0,
      };
    case 'FetchResponse':
      return fetchResponse(message, head);
    case 'ListOffsetsResponse':
      return {
        throttle_time: 0,
        Topic: topics(message.offsets, ({ error: why, offset }) => ({ error: errors[why], offset_time: -1, offset })),
      };
    case 'FindCoordinatorResponse':
      return findCoordinatorResponse(message, head, config);
    case 'JoinGroupResponse':
      return joinGroupResponse(message, head);
    case 'SyncGroupResponse':
      return { ...head, 'member_assignment (own decoder)': assignment(message.partitions) };
    case 'ConsumerGroupHeartbeatResponse':
      return { data: { hex: hexOf(0, bytes) } };
    case 'OffsetFetchResponse':
      return {
        throttle_time: 0,
        Topics: { Topic: topics(message.offsets, ({ offset }) => ({ offset, metadata: '', error: 0 })) },
        error,
      };
    case 'InitProducerIdResponse':
      return { ...head, producer_id: message.producer, producer_epoch: message.epoch };
    case 'OffsetCommitResponse':
      return { throttle_time: 0, Topic: alikeByTopic(message.partitions, { error }) };
    case 'AddPartitionsToTxnResponse':
    case 'TxnOffsetCommitResponse':
      return { throttle_time: 0, Topics: { Topic: alikeByTopic(message.partitions, { error }) } };
    case 'WriteTxnMarkersResponse':
      return { Marker: [{ producer_id: message.producer, Topic: alikeByTopic(message.partitions, { error }) }] };
    default:
      return head;
  }
}

function fetchResponse(message: Of<'FetchResponse'>, head: JsonObject): JsonObject {
  const Topic = topics(message.partitions, ({ error: why, highWatermark, lastStable, start, aborted, batches }) => ({
    error: errors[why],
    offset: highWatermark,
    last_stable_offset: lastStable,
    log_start_offset: start,
    Transaction: aborted.map(({ producer: id, first }) => ({ producer_id: id, first_offset: first })),
    replica_id: -1,
    ...recordsOf(batches),
  }));
  return { ...head, fetch_session_id: 0, Topic };
}

function findCoordinatorResponse(message: Of<'FindCoordinatorResponse'>, head: JsonObject, config: Config): JsonObject {
  const number = message.node === null ? -1 : brokerNumber(message.node, config);
  return {
    ...head,
    error_message: NULL,
    Coordinator: { node_id: number, host: number < 0 ? '' : hostOf(number), port: number < 0 ? -1 : PORT },
  };
}

function joinGroupResponse(message: Of<'JoinGroupResponse'>, head: JsonObject): JsonObject {
  const Member = message.members.map(({ id, instance, topics: names, owned }) => ({
    member_id: id,
    consumer_group_instance: textOrNull(instance),
    'member_metadata (own decoder)': subscription(names, owned),
  }));
  return {
    ...head,
    generation_id: message.generation,
    protocol_name: message.strategy,
    group_leader_id: message.leader,
    member_id: message.member,
    Members: { Member },
  };
}

function isAnswer(message: Message): message is ResponseBody & Message {
  return message.kind.endsWith('Response');
}

export const kafkaBytes: MessageBytes<Message, State, Config> = {
  below: { tcp: PORT },
  format: 'kafka',
  isAnswer,
  fields(message, { config, state, bytes }) {
    const correlation_id = message.id % CORRELATIONS;
    if (isAnswer(message)) {
      const [api_key, version] = apis[message.kind.slice(0, -'Response'.length) as Api];
      return { correlation_id, api_key, version, ...responseFields(message, config, state, bytes - 8) };
    }
    const [api_key, api_version] = apis[message.kind];
    return {
      api_key,
      api_version,
      correlation_id,
      client_id: CLIENT,
      ...requestFields(message, config, bytes - 12 - 2 - CLIENT.length),
    };
  },
};
