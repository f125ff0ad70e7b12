/** Kafka's requests and responses, with the names of kafka.apache.org/protocol. */
import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Batch } from './log.ts';
import type { kafkaSettings } from './settings.ts';

type Config = ConfigOf<typeof kafkaSettings>;

/** Names of the error codes (kafka.apache.org/protocol, "Error Codes"), as far as they can occur here. */
export type ErrorName =
  | 'NONE'
  | 'OFFSET_OUT_OF_RANGE'
  | 'NOT_LEADER_OR_FOLLOWER'
  | 'REQUEST_TIMED_OUT'
  | 'MESSAGE_TOO_LARGE'
  | 'COORDINATOR_NOT_AVAILABLE'
  | 'INCONSISTENT_GROUP_PROTOCOL'
  | 'FENCED_INSTANCE_ID'
  | 'UNRELEASED_INSTANCE_ID'
  | 'UNSTABLE_OFFSET_COMMIT'
  | 'COORDINATOR_LOAD_IN_PROGRESS'
  | 'NOT_COORDINATOR'
  | 'NOT_ENOUGH_REPLICAS'
  | 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'
  | 'ILLEGAL_GENERATION'
  | 'UNKNOWN_MEMBER_ID'
  | 'REBALANCE_IN_PROGRESS'
  | 'OUT_OF_ORDER_SEQUENCE_NUMBER'
  | 'INVALID_PRODUCER_EPOCH'
  | 'INVALID_RECORD'
  | 'CONCURRENT_TRANSACTIONS'
  | 'FENCED_LEADER_EPOCH'
  | 'UNKNOWN_LEADER_EPOCH'
  | 'MEMBER_ID_REQUIRED';

export type LeaderOf = {
  readonly partition: string;
  readonly leader: NodeId | null;
  readonly epoch: number;
  /** The number of replicas, and of in-sync replicas. */
  readonly replicas: number;
  readonly inSync: number;
};
export type FetchOf = {
  readonly partition: string;
  readonly epoch: number;
  readonly offset: number;
  /** Epoch of the last batch that the follower or consumer has; −1: unknown. */
  readonly lastEpoch: number;
};
export type Fetched = {
  readonly partition: string;
  readonly error: ErrorName;
  readonly highWatermark: number;
  readonly lastStable: number;
  readonly start: number;
  /** Where the reader's log diverges from the leader's (KIP-595, KIP-320). */
  readonly diverging: { readonly epoch: number; readonly end: number } | null;
  readonly batches: readonly Batch[];
  /** Aborted transactions, which the reader must skip: the producer id and the first offset of each. */
  readonly aborted: readonly { readonly producer: number; readonly first: number }[];
  /**
   * Not on the wire: where the wanted offset was deleted, how many transaction markers lie before each offset to which
   * the reader may go.
   */
  readonly markers?: { readonly earliest: number; readonly latest: number };
};
export type Member = {
  readonly id: string;
  readonly instance?: string;
  readonly topics: readonly string[];
  readonly owned: readonly string[];
};
export type Assignment = { readonly member: string; readonly partitions: readonly string[] };
/** `epoch` is the leader epoch of the record before the offset, where that is known (KIP-320). */
export type OffsetOf = { readonly partition: string; readonly offset: number; readonly epoch?: number };

/** `instance` is the `group.instance.id` of a static member. In the consumer protocol `generation` is its epoch. */
export type GroupMember = {
  readonly group: string;
  readonly generation: number;
  readonly member: string;
  readonly instance?: string;
};

/** Member epochs with a meaning of their own (KIP-848). A static member leaves for now, and keeps its partitions. */
export const JOINS = 0;
export const LEAVES = -1;
export const LEAVES_FOR_NOW = -2;

type ByProducer = { readonly transactional: string; readonly producer: number; readonly epoch: number };

/** A request. `id` is the correlation id, which the response repeats. */
export type RequestBody =
  | { readonly kind: 'Metadata'; readonly topics: readonly string[] }
  | {
      readonly kind: 'Produce';
      readonly transactional: string;
      readonly acks: Config['acks'];
      readonly batches: readonly { readonly partition: string; readonly batch: Batch }[];
    }
  | {
      readonly kind: 'Fetch';
      readonly replica: NodeId | null;
      readonly wait: Nanoseconds;
      readonly minBytes: number;
      readonly maxBytes: number;
      readonly partitionBytes?: number;
      readonly committed: boolean;
      readonly partitions: readonly FetchOf[];
    }
  | {
      readonly kind: 'ListOffsets';
      readonly at: 'earliest' | 'latest';
      readonly committed?: true;
      readonly partitions: readonly string[];
    }
  | { readonly kind: 'FindCoordinator'; readonly key: string; readonly of: 'group' | 'transaction' }
  | {
      readonly kind: 'JoinGroup';
      readonly group: string;
      readonly member: string;
      readonly instance: string;
      readonly topics: readonly string[];
      readonly strategy: Config['partition.assignment.strategy'];
      readonly owned: readonly string[];
      readonly session: Nanoseconds;
      readonly patience: Nanoseconds;
    }
  | ({ readonly kind: 'SyncGroup'; readonly assignments: readonly Assignment[] } & GroupMember)
  | ({ readonly kind: 'Heartbeat' } & GroupMember)
  | ({
      readonly kind: 'ConsumerGroupHeartbeat';
      readonly topics: readonly string[];
      readonly assignor: Config['group.remote.assignor'];
      readonly owned: readonly string[];
    } & GroupMember)
  | { readonly kind: 'LeaveGroup'; readonly group: string; readonly member: string }
  | ({ readonly kind: 'OffsetCommit'; readonly offsets: readonly OffsetOf[] } & GroupMember)
  | { readonly kind: 'OffsetFetch'; readonly group: string; readonly partitions: readonly string[] }
  | { readonly kind: 'InitProducerId'; readonly transactional: string; readonly timeout: Nanoseconds }
  | ({ readonly kind: 'AddPartitionsToTxn'; readonly partitions: readonly string[] } & ByProducer)
  | ({ readonly kind: 'TxnOffsetCommit'; readonly offsets: readonly OffsetOf[] } & GroupMember & ByProducer)
  | ({ readonly kind: 'EndTxn'; readonly commit: boolean } & ByProducer)
  | {
      readonly kind: 'WriteTxnMarkers';
      readonly producer: number;
      readonly epoch: number;
      readonly commit: boolean;
      readonly partitions: readonly string[];
    }
  // Between brokers and their controller
  | { readonly kind: 'BrokerRegistration'; readonly incarnation: number }
  | { readonly kind: 'BrokerHeartbeat'; readonly incarnation: number; readonly stopping: boolean }
  | { readonly kind: 'CreateTopics'; readonly topic: string }
  | {
      readonly kind: 'AlterPartition';
      readonly partition: string;
      readonly version: number;
      readonly isr: readonly NodeId[];
    };

export type ResponseBody =
  | { readonly kind: 'MetadataResponse'; readonly brokers: number; readonly leaders: readonly LeaderOf[] }
  | {
      readonly kind: 'ProduceResponse';
      readonly results: readonly { readonly partition: string; readonly error: ErrorName; readonly offset: number }[];
    }
  | { readonly kind: 'FetchResponse'; readonly replica: boolean; readonly partitions: readonly Fetched[] }
  | { readonly kind: 'ListOffsetsResponse'; readonly offsets: readonly (OffsetOf & { readonly error: ErrorName })[] }
  | {
      readonly kind: 'FindCoordinatorResponse';
      readonly error: ErrorName;
      readonly node: NodeId | null;
      readonly of: 'group' | 'transaction';
    }
  | {
      readonly kind: 'JoinGroupResponse';
      readonly error: ErrorName;
      readonly generation: number;
      readonly member: string;
      readonly leader: string;
      readonly strategy: Config['partition.assignment.strategy'];
      readonly members: readonly Member[];
      /** Not on the wire: the partitions of the members' topics, which a real leader takes from its metadata. */
      readonly partitions: readonly string[];
    }
  | { readonly kind: 'SyncGroupResponse'; readonly error: ErrorName; readonly partitions: readonly string[] }
  | {
      readonly kind: 'ConsumerGroupHeartbeatResponse';
      readonly error: ErrorName;
      readonly generation: number;
      readonly interval: Nanoseconds;
      readonly partitions: readonly string[];
    }
  | { readonly kind: 'HeartbeatResponse' | 'LeaveGroupResponse' | 'EndTxnResponse'; readonly error: ErrorName }
  | {
      readonly kind: 'OffsetCommitResponse' | 'TxnOffsetCommitResponse' | 'AddPartitionsToTxnResponse';
      readonly error: ErrorName;
      readonly partitions: readonly string[];
    }
  | {
      readonly kind: 'WriteTxnMarkersResponse';
      readonly error: ErrorName;
      readonly partitions: readonly string[];
      readonly producer: number;
    }
  | { readonly kind: 'OffsetFetchResponse'; readonly error: ErrorName; readonly offsets: readonly OffsetOf[] }
  | {
      readonly kind: 'InitProducerIdResponse';
      readonly error: ErrorName;
      readonly producer: number;
      readonly epoch: number;
    };

export type Message = (RequestBody | ResponseBody) & { readonly id: number };
