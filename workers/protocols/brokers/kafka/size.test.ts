// Lengths by arithmetic, held against the bytes that `workers/wire` writes, which are those of real clients.
import { expect, test } from 'vitest';
import type { JsonObject } from '../../../core/util/json.ts';
import { encode } from '../../../wire/codec.ts';
import { kafka } from '../../../wire/codecs/brokers/kafka.ts';
import { batchOf, messageEntry } from './records.ts';
import { sizeOf } from './size.ts';
import type { Message } from './messages.ts';

const NULL = '[ Null ]';
const batch = batchOf(1_700_000_000_000_000_000, [
  messageEntry(0, 0, 'ada', 'shop', 1, 5),
  messageEntry(1, 5_000_000, '', 'shop', 2, 200),
]);
const records = (key: string, value: string, delta: number, later: number): JsonObject => ({
  record_attributes: 0,
  message_timestamp: 1_700_000_000_000 + later,
  offset: delta,
  message_key: key,
  message_value: value,
});
const written: JsonObject = {
  'Record Batch': {
    offset: 0,
    leader_epoch: 0,
    message_magic: 2,
    batch_codec: 0,
    batch_timestamp_type: 0,
    batch_transactional: 0,
    batch_control_batch: 0,
    batch_last_offset_delta: 1,
    batch_first_timestamp: 1_700_000_000_000,
    batch_last_timestamp: 1_700_000_000_005,
    producer_id: -1,
    producer_epoch: -1,
    batch_base_sequence: -1,
    batch_size: 2,
    Record: [records('ada', 'hello', 0, 0), records('', 'x'.repeat(200), 1, 5)],
  },
};
const fetched = {
  partition: 'orders-0',
  error: 'NONE',
  highWatermark: 2,
  lastStable: 2,
  start: 0,
  diverging: null,
  batches: [batch],
  aborted: [{ producer: 7, first: 0 }],
} as const;
const group = { group: 'billing', generation: 3, member: 'c1-123456' };
const about = { consumer_group: 'billing', generation_id: 3, member_id: 'c1-123456', consumer_group_instance: NULL };

/** What our message is, and the same as the API of that number and version says it. */
const asked: readonly (readonly [Message, api: number, version: number, JsonObject])[] = [
  [
    { kind: 'Produce', id: 1, transactional: '', acks: 'all', batches: [{ partition: 'orders-0', batch }] },
    0,
    7,
    {
      transactional_id: '',
      required_acks: -1,
      timeout: 30000,
      Topic: { topic_name: 'orders', Partition: { partition_id: 0, 'Message Set': written } },
    },
  ],
  [
    {
      kind: 'Fetch',
      id: 1,
      replica: null,
      wait: 0,
      minBytes: 1,
      maxBytes: 1,
      committed: true,
      partitions: [
        { partition: 'orders-0', epoch: 0, offset: 4, lastEpoch: -1 },
        { partition: 'orders-1', epoch: 0, offset: 4, lastEpoch: -1 },
      ],
    },
    1,
    11,
    {
      replica_id: -1,
      max_wait_time: 500,
      min_bytes: 1,
      max_bytes: 1,
      isolation_level: 1,
      fetch_session_id: 0,
      fetch_session_epoch: -1,
      Topic: {
        topic_name: 'orders',
        Partition: [0, 1].map((partition_id) => ({
          partition_id,
          leader_epoch: 0,
          offset: 4,
          log_start_offset: -1,
          max_bytes: 1,
        })),
      },
      rack: '',
    },
  ],
  [
    { kind: 'ListOffsets', id: 1, at: 'latest', partitions: ['orders-0'] },
    2,
    3,
    {
      replica_id: -1,
      isolation_level: 0,
      Topic: { topic_name: 'orders', Partition: { partition_id: 0, offset_time: -1 } },
    },
  ],
  [
    { kind: 'Metadata', id: 1, topics: ['orders'] },
    3,
    7,
    { Topic: { topic_name: 'orders' }, allow_auto_topic_creation: true },
  ],
  [
    { kind: 'FindCoordinator', id: 1, key: 'billing', of: 'group' },
    10,
    2,
    { coordinator_key: 'billing', coordinator_type: 0 },
  ],
  [{ kind: 'Heartbeat', id: 1, ...group }, 12, 3, about],
  [
    { kind: 'LeaveGroup', id: 1, group: 'billing', member: 'c1-123456' },
    13,
    1,
    { consumer_group: 'billing', member_id: 'c1-123456' },
  ],
  [
    { kind: 'OffsetCommit', id: 1, ...group, offsets: [{ partition: 'orders-2', offset: 9 }] },
    8,
    5,
    {
      consumer_group: 'billing',
      generation_id: 3,
      member_id: 'c1-123456',
      Topic: { topic_name: 'orders', Partition: { partition_id: 2, offset: 9, metadata: NULL } },
    },
  ],
  [
    { kind: 'OffsetFetch', id: 1, group: 'billing', partitions: ['orders-0', 'orders-1'] },
    9,
    4,
    { consumer_group: 'billing', Topics: { Topic: { topic_name: 'orders', partition_id: [0, 1] } } },
  ],
  [
    {
      kind: 'SyncGroup',
      id: 1,
      ...group,
      assignments: [{ member: 'c1-123456', partitions: ['orders-0', 'orders-1'] }],
    },
    14,
    3,
    {
      ...about,
      'Group Assignments': {
        'Group Assignment': {
          member_id: 'c1-123456',
          'member_assignment (own decoder)': {
            version: 0,
            assigned_partitions: [{ topic: 'orders', partitions: [0, 1] }],
            user_data: '',
          },
        },
      },
    },
  ],
  [
    { kind: 'InitProducerId', id: 1, transactional: 'bills', timeout: 0 },
    22,
    1,
    { transactional_id: 'bills', transaction_timeout: 60000 },
  ],
  [
    { kind: 'AddPartitionsToTxn', id: 1, transactional: 'bills', producer: 7, epoch: 0, partitions: ['bills-0'] },
    24,
    1,
    {
      transactional_id: 'bills',
      producer_id: 7,
      producer_epoch: 0,
      Topics: { Topic: { topic_name: 'bills', partition_id: 0 } },
    },
  ],
  [
    { kind: 'EndTxn', id: 1, transactional: 'bills', producer: 7, epoch: 0, commit: true },
    26,
    1,
    { transactional_id: 'bills', producer_id: 7, producer_epoch: 0, transaction_result: true },
  ],
];

const answered: readonly (readonly [Message, api: number, version: number, JsonObject])[] = [
  [
    { kind: 'ProduceResponse', id: 1, results: [{ partition: 'orders-0', error: 'NONE', offset: 3 }] },
    0,
    7,
    {
      Topic: {
        topic_name: 'orders',
        Partition: { partition_id: 0, error: 0, offset: 3, offset_time: -1, log_start_offset: 0 },
      },
      throttle_time: 0,
    },
  ],
  [
    { kind: 'FetchResponse', id: 1, replica: false, partitions: [fetched] },
    1,
    11,
    {
      throttle_time: 0,
      error: 0,
      fetch_session_id: 0,
      Topic: {
        topic_name: 'orders',
        Partition: {
          partition_id: 0,
          error: 0,
          offset: 2,
          last_stable_offset: 2,
          log_start_offset: 0,
          Transaction: { producer_id: 7, first_offset: 0 },
          replica_id: -1,
          'Message Set': written,
        },
      },
    },
  ],
  [
    { kind: 'ListOffsetsResponse', id: 1, offsets: [{ partition: 'orders-0', offset: 3, error: 'NONE' }] },
    2,
    3,
    {
      throttle_time: 0,
      Topic: { topic_name: 'orders', Partition: { partition_id: 0, error: 0, offset_time: -1, offset: 3 } },
    },
  ],
  [{ kind: 'HeartbeatResponse', id: 1, error: 'NONE' }, 12, 3, { throttle_time: 0, error: 0 }],
  [
    { kind: 'SyncGroupResponse', id: 1, error: 'NONE', partitions: ['orders-0'] },
    14,
    3,
    {
      throttle_time: 0,
      error: 0,
      'member_assignment (own decoder)': {
        version: 0,
        assigned_partitions: [{ topic: 'orders', partitions: [0] }],
        user_data: '',
      },
    },
  ],
  [
    { kind: 'OffsetCommitResponse', id: 1, error: 'NONE', partitions: ['orders-0'] },
    8,
    5,
    { throttle_time: 0, Topic: { topic_name: 'orders', Partition: { partition_id: 0, error: 0 } } },
  ],
  [
    { kind: 'OffsetFetchResponse', id: 1, error: 'NONE', offsets: [{ partition: 'orders-0', offset: 3 }] },
    9,
    4,
    {
      throttle_time: 0,
      Topics: { Topic: { topic_name: 'orders', Partition: { partition_id: 0, offset: 3, metadata: '', error: 0 } } },
      error: 0,
    },
  ],
  [
    { kind: 'InitProducerIdResponse', id: 1, error: 'NONE', producer: 7, epoch: 0 },
    22,
    1,
    { throttle_time: 0, error: 0, producer_id: 7, producer_epoch: 0 },
  ],
];

test.each(asked.map((each) => [each[0].kind, each] as const))(
  '%s',
  (_kind, [message, api_key, api_version, fields]) => {
    expect(sizeOf(message)).toBe(
      encode(kafka, { api_key, api_version, correlation_id: 1, client_id: 'shop', ...fields }, 'client').bytes.length,
    );
  },
);

test.each(answered.map((each) => [each[0].kind, each] as const))('%s', (_kind, [message, api, version, fields]) => {
  expect(sizeOf(message)).toBe(
    encode(kafka, { correlation_id: 1, ...fields }, 'server', { asked: [[1, api, version]] }).bytes.length,
  );
});
