/**
 * The messages of Kafka's clients by version (kafka.apache.org/protocol). A line has fields with their types, deeper
 * lines are inside. `[]` is a list, `=` a group, `?` may be null, and `@` says which versions have it. Each name is
 * followed by the last version that is described here, and the first flexible one.
 */
const text = `
0 Produce 13 9
> transactional_id:text?@3+, required_acks:acks, timeout:i32
> Topic[]
>  topic_name:text@0-12, topic_id:uuid@13+
>  Partition[]
>   partition_id:i32, Message Set:records
< Topic[]
<  topic_name:text@0-12, topic_id:uuid@13+
<  Partition[]
<   partition_id:i32, error:error, offset:i64, offset_time:i64@2+, log_start_offset:i64@5+
<   Record Error[]@8+
<    batch_index:i32, batch_index_error_message:text?
<   error_message:text?@8+
< throttle_time:i32@1+
1 Fetch 18 12
> replica_id:i32@0-14, max_wait_time:i32, min_bytes:i32, max_bytes:i32@3+, isolation_level:isolation@4+, fetch_session_id:i32@7+, fetch_session_epoch:i32@7+
> Topic[]
>  topic_name:text@0-12, topic_id:uuid@13+
>  Partition[]
>   partition_id:i32, leader_epoch:i32@9+, offset:i64, last_fetched_epoch:i32@12+, log_start_offset:i64@5+, max_bytes:i32
> Forgotten Topic[]@7+
>  forgotten_topic_name:text@7-12, topic_id:uuid@13+, forgotten_topic_partition:i32[]
> rack:text@11+
< throttle_time:i32@1+, error:error@7+, fetch_session_id:i32@7+
< Topic[]
<  topic_name:text@0-12, topic_id:uuid@13+
<  Partition[]
<   partition_id:i32, error:error, offset:i64, last_stable_offset:i64@4+, log_start_offset:i64@5+
<   Transaction[]@4+
<    producer_id:i64, first_offset:i64
<   replica_id:i32@11+, Message Set:records
2 Offsets 10 6
> replica_id:i32, isolation_level:isolation@2+
> Topic[]
>  topic_name:text
>  Partition[]
>   partition_id:i32, leader_epoch:i32@4+, offset_time:i64, max_offsets:i32@0
> timeout:i32@10+
< throttle_time:i32@2+
< Topic[]
<  topic_name:text
<  Partition[]
<   partition_id:i32, error:error, offset:i64[]@0, offset_time:i64@1+, offset:i64@1+, leader_epoch:i32@4+
3 Metadata 13 9
> Topic[]
>  topic_id:uuid@10+, topic_name:text
> allow_auto_topic_creation:bool@4+, include_cluster_authorized_ops:bool@8-10, include_topic_authorized_ops:bool@8+
< throttle_time:i32@3+
< Broker Metadata=
<  Broker[]
<   node_id:i32, host:text, port:i32, rack:text?@1+
< cluster_id:text?@2+, node_id:i32@1+
< Topic Metadata=
<  Topic[]
<   error:error, topic_name:text, topic_id:uuid@10+, is_internal:bool@1+
<   Partition[]
<    error:error, partition_id:i32, leader_id:i32, leader_epoch:i32@7+
<    Replicas=
<     replica_id:i32[]
<    Caught-Up Replicas=
<     isr_id:i32[]
<    Offline Replicas=@5+
<     offline_id:i32[]
<   topic_authorized_ops:i32@8+
< cluster_authorized_ops:i32@8-10, error:error@13+
8 OffsetCommit 9 8
> consumer_group:text, generation_id:i32@1+, member_id:text@1+, consumer_group_instance:text?@7+, retention_time:i64@2-4
> Topic[]
>  topic_name:text
>  Partition[]
>   partition_id:i32, offset:i64, leader_epoch:i32@6+, timestamp:i64@1, metadata:text?
< throttle_time:i32@3+
< Topic[]
<  topic_name:text
<  Partition[]
<   partition_id:i32, error:error
9 OffsetFetch 9 6
> consumer_group:text@0-7
> Topics=@0-7
>  Topic[]
>   topic_name:text, partition_id:i32[]
> Group[]@8+
>  consumer_group:text, member_id:text?@9+, member_epoch:i32@9+
>  Topic[]
>   topic_name:text, partition_id:i32[]
> require_stable_offset:bool@7+
< throttle_time:i32@3+
< Topics=@0-7
<  Topic[]
<   topic_name:text
<   Partition[]
<    partition_id:i32, offset:i64, leader_epoch:i32@5+, metadata:text?, error:error
< error:error@2-7
< Group[]@8+
<  consumer_group:text
<  Topic[]
<   topic_name:text
<   Partition[]
<    partition_id:i32, offset:i64, leader_epoch:i32, metadata:text?, error:error
<  error:error
10 FindCoordinator 6 3
> coordinator_key:text@0-3, coordinator_type:coordinator@1+, coordinator_key:text[]@4+
< throttle_time:i32@1+, error:error@0-3, error_message:text?@1-3
< Coordinator=@0-3
<  node_id:i32, host:text, port:i32
< Coordinator[]@4+
<  coordinator_key:text, node_id:i32, host:text, port:i32, error:error, error_message:text?
11 JoinGroup 9 6
> consumer_group:text, session_timeout:i32, rebalance_timeout:i32@1+, member_id:text, consumer_group_instance:text?@5+, protocol_type:text
> Group Protocols=
>  Group Protocol[]
>   protocol_name:text, protocol_metadata (own decoder):subscription
> reason:text?@8+
< throttle_time:i32@2+, error:error, generation_id:i32, protocol_type:text?@7+, protocol_name:text?, group_leader_id:text, skip_assignment:bool@9+, member_id:text
< Members=
<  Member[]
<   member_id:text, consumer_group_instance:text?@5+, member_metadata (own decoder):subscription
12 Heartbeat 4 4
> consumer_group:text, generation_id:i32, member_id:text, consumer_group_instance:text?@3+
< throttle_time:i32@1+, error:error
13 LeaveGroup 5 4
> consumer_group:text, member_id:text@0-2
> Members=@3+
>  Member[]
>   member_id:text, consumer_group_instance:text?, reason:text?@5+
< throttle_time:i32@1+, error:error
< Members=@3+
<  Member[]
<   member_id:text, consumer_group_instance:text?, error:error
14 SyncGroup 5 4
> consumer_group:text, generation_id:i32, member_id:text, consumer_group_instance:text?@3+, protocol_type:text?@5+, protocol_name:text?@5+
> Group Assignments=
>  Group Assignment[]
>   member_id:text, member_assignment (own decoder):assignment
< throttle_time:i32@1+, error:error, protocol_type:text?@5+, protocol_name:text?@5+, member_assignment (own decoder):assignment
15 DescribeGroups 5 5
> consumer_group:text[], include_group_authorized_ops:bool@3+
< throttle_time:i32@1+
< Group[]
<  error:error, consumer_group:text, group_state:text, protocol_type:text, protocol_name:text
<  Members=
<   Member[]
<    member_id:text, consumer_group_instance:text?@4+, client_id:text, client_host:text, member_metadata (own decoder):subscription, member_assignment (own decoder):assignment
<  group_authorized_ops:i32@3+
16 ListGroups 4 3
> group_state:text[]@4+
< throttle_time:i32@1+, error:error
< Group[]
<  consumer_group:text, protocol_type:text, group_state:text@4+
17 SaslHandshake 1 99
> sasl_mechanism:text
< error:error
< Enabled SASL Mechanisms=
<  sasl_mechanism:text[]
18 ApiVersions 4 3
> client_software_name:text@3+, client_software_version:text@3+
< error:error
< API Version[]
<  api_key:api, min_version:i16, max_version:i16
< throttle_time:i32@1+
19 CreateTopics 4 5
> Topic[]
>  topic_name:text, num_partitions:i32, replication_factor:i16
>  Replica Assignment[]
>   partition_id:i32, replica_id:i32[]
>  Config[]
>   config_key:text, config_value:text?
> timeout:i32, validate_only:bool@1+
< throttle_time:i32@2+
< Topic[]
<  topic_name:text, error:error, error_message:text?@1+
20 DeleteTopics 5 4
> topic_name:text[], timeout:i32
< throttle_time:i32@1+
< Topic[]
<  topic_name:text, error:error, error_message:text?@5+
22 InitProducerId 5 2
> transactional_id:text?, transaction_timeout:i32, producer_id:i64@3+, producer_epoch:i16@3+
< throttle_time:i32, error:error, producer_id:i64, producer_epoch:i16
24 AddPartitionsToTxn 3 3
> transactional_id:text, producer_id:i64, producer_epoch:i16
> Topics=
>  Topic[]
>   topic_name:text, partition_id:i32[]
< throttle_time:i32
< Topics=
<  Topic[]
<   topic_name:text
<   Partition[]
<    partition_id:i32, error:error
25 AddOffsetsToTxn 4 3
> transactional_id:text, producer_id:i64, producer_epoch:i16, consumer_group:text
< throttle_time:i32, error:error
26 EndTxn 5 3
> transactional_id:text, producer_id:i64, producer_epoch:i16, transaction_result:bool
< throttle_time:i32, error:error, producer_id:i64@5+, producer_epoch:i16@5+
27 WriteTxnMarkers 0 1
> Marker[]
>  producer_id:i64, producer_epoch:i16, transaction_result:bool
>  Topic[]
>   topic_name:text, partition_id:i32[]
>  coordinator_epoch:i32
< Marker[]
<  producer_id:i64
<  Topic[]
<   topic_name:text
<   Partition[]
<    partition_id:i32, error:error
28 TxnOffsetCommit 5 3
> transactional_id:text, consumer_group:text, producer_id:i64, producer_epoch:i16, generation_id:i32@3+, member_id:text@3+, consumer_group_instance:text?@3+
> Topics=
>  Topic[]
>   topic_name:text
>   Partition[]
>    partition_id:i32, offset:i64, leader_epoch:i32@2+, metadata:text?
< throttle_time:i32
< Topics=
<  Topic[]
<   topic_name:text
<   Partition[]
<    partition_id:i32, error:error
36 SaslAuthenticate 2 2
> sasl_authentication:bytes
< error:error, error_message:text?, sasl_authentication:bytes, session_lifetime_ms:i64@1+`;

export interface Entry {
  readonly name: string;
  /** A type name, or the entries of a group. */
  readonly content: string | readonly Entry[];
  readonly list: boolean;
  readonly from: number;
  readonly to: number;
}

export interface Api {
  readonly name: string;
  readonly versionMax: number;
  readonly flexible: number;
  readonly request: readonly Entry[];
  readonly response: readonly Entry[];
}

/** Parses `name:type[]@2-4`, or `Name[]` and `Name=` with their nested entries. */
function entryOf(part: string, inside: readonly Entry[] | null): Entry {
  const [, name = '', type = '', list, from = '0', plus, to] =
    /^([^:=[@]+)(?::([\w?]+)|=|(?=\[))(\[\])?(?:@(\d+)(\+)?(?:-(\d+))?)?$/.exec(part) ?? [];
  return {
    name,
    content: inside ?? type,
    list: list !== undefined,
    from: Number(from),
    to: to !== undefined ? Number(to) : plus !== undefined || !part.includes('@') ? Infinity : Number(from),
  };
}

/** Lines of one depth, each with the deeper ones below it. */
function entriesOf(lines: readonly string[]): readonly Entry[] {
  const entries: Entry[] = [];
  for (let at = 0; at < lines.length;) {
    const next = lines.findIndex((line, index) => index > at && !line.startsWith(' '));
    const end = next < 0 ? lines.length : next;
    const below = lines.slice(at + 1, end).map((line) => line.slice(1));
    entries.push(
      ...(below.length > 0
        ? [entryOf(lines[at]!, entriesOf(below))]
        : lines[at]!.split(', ').map((part) => entryOf(part, null))),
    );
    at = end;
  }
  return entries;
}

function apiOf(section: string): readonly [number, Api] {
  const [head = '', ...lines] = section.split('\n');
  const [key, name = '', versionMax, flexible] = head.split(' ');
  const side = (arrow: string): readonly Entry[] =>
    entriesOf(lines.filter((line) => line.startsWith(arrow)).map((line) => line.slice(2)));
  return [
    Number(key),
    { name, versionMax: Number(versionMax), flexible: Number(flexible), request: side('>'), response: side('<') },
  ];
}

export const apis: ReadonlyMap<number, Api> = new Map(
  text
    .trim()
    .split(/\n(?=\d)/)
    .map(apiOf),
);
