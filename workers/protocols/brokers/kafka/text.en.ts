import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English texts for Kafka's brokers, partitions and clients. */
export const texts = {
  'kafka.message.Produce': 'Write',
  'kafka.message.ProduceResponse': 'Ack',
  'kafka.message.ProduceResponse.refused': 'Write error',
  'kafka.message.Fetch': 'Fetch',
  'kafka.message.FetchResponse': 'Fetched records',
  'kafka.send.sentence':
    '<n>{node}</n> sends a batch for <b>{partition}</b> to <n>{broker}</n>, the leader according to its metadata.',
  'kafka.send.why': '<v>messages in the batch</v>= <b>{records}</b>',
  'kafka.send-again.sentence':
    '<n>{node}</n> resends a batch for <b>{partition}</b> to <n>{broker}</n>: it has not been confirmed.',
  'kafka.send-again.why': '<v>attempt</v>= <b>{attempt}</b>; messages in the batch <b>{records}</b>',
  'kafka.give-up.sentence': '<n>{node}</n> gives up on messages for <b>{partition}</b>: no broker has confirmed them.',
  'kafka.give-up.why': '<v>messages</v>= <b>{records}</b>; attempts <b>{attempts}</b>; last error {error}',
  'kafka.append.sentence':
    '<n>{node}</n> appends messages from <n>{producer}</n> to <b>{partition}</b>, starting at offset <b>{offset}</b>.',
  'kafka.append.why': '<v>messages</v>= <b>{records}</b>',
  'kafka.append.sentence_keyed':
    '<n>{node}</n> appends message <b>{number}</b> (key <b>{key}</b>) to the end of <b>{partition}</b>, behind all earlier ones.',
  'kafka.append.why_keyed': '<v>offset</v>= <b>{offset}</b>',
  'kafka.known.sentence': '<n>{node}</n> already has this batch for <b>{partition}</b>, and does not append it again.',
  'kafka.known.why': '<v>sequence number</v>= <b>{sequence}</b>, already at offset <b>{offset}</b>',
  'kafka.too-few.sentence': '<n>{node}</n> refuses to write to <b>{partition}</b>: too few replicas are in sync.',
  'kafka.too-few.why': '<v>in sync</v>= <b>{inSync}</b> &lt; min.insync.replicas = <b>{needed}</b>',
  'kafka.truncate.sentence':
    '<n>{node}</n> truncates <b>{partition}</b> at offset <b>{from}</b>, deleting records that the leader does not have.',
  'kafka.truncate.why': '<v>offsets deleted</v>= <b>{records}</b>; high watermark <b>{highWatermark}</b>',
  'kafka.lead.sentence': '<n>{node}</n> is now the leader of <b>{partition}</b>.',
  'kafka.lead.why': '<v>leader epoch</v>= <b>{epoch}</b>; in-sync replicas <b>{inSync}</b>; led before by <n>{was}</n>',
  'kafka.lead.sentence_unclean':
    '<n>{node}</n> becomes the leader of <b>{partition}</b> although it was out of sync: any messages that it lacks are lost.',
  'kafka.slow.sentence':
    '<n>{node}</n> asks the controller to remove lagging followers from the in-sync replicas of <b>{partition}</b>: <n>{followers}</n>.',
  'kafka.slow.why': '<v>not caught up for over</v> <b>{limit}</b> ms; left in sync <b>{inSync}</b>',
  'kafka.back.sentence':
    'Having caught up, <n>{followers}</n> can rejoin the in-sync replicas of <b>{partition}</b> if the controller agrees.',
  'kafka.back.why': '<v>in-sync replicas then</v>= <b>{inSync}</b>',
  'kafka.controller.sentence': '<n>{node}</n> is the controller: it chooses the leader of each partition.',
  'kafka.controller.why': '<v>brokers</v>= <b>{brokers}</b>; it leads the Raft quorum of the controllers',
  'kafka.fence.sentence':
    'The controller <n>{controller}</n> gets no heartbeats from <n>{node}</n> and fences it: it may not lead any partition.',
  'kafka.fence.why': '<v>silent for at least</v> <b>{silent}</b> ms',
  'kafka.retention.sentence':
    '<n>{node}</n> deletes the oldest segments of <b>{partition}</b>, whether they were read or not.',
  'kafka.retention.why':
    '<v>messages deleted</v>= <b>{records}</b>; it begins at offset <b>{start}</b> now; <b>{left}</b> are left',
  'kafka.tombstone.sentence':
    '<n>{node}</n> sends a tombstone for the key <b>{key}</b> to <b>{partition}</b>: message <b>{number}</b> has no value.',
  'kafka.tombstone.why': 'compaction deletes the older messages of this key, and later the tombstone',
  'kafka.compact.sentence':
    '<n>{node}</n> compacts <b>{partition}</b>: its closed segments keep only the newest message of each key.',
  'kafka.compact.why': '<v>messages deleted</v>= <b>{records}</b>; <b>{left}</b> are left, at their old offsets',
  'kafka.rebalance.sentence': 'The group <b>{group}</b> starts a rebalance.',
  'kafka.rebalance.why': '<v>members</v>= <b>{members}</b>; caused by the member <b>{member}</b>',
  'kafka.rebalance.sentence_new':
    'A new member joins <b>{group}</b> and starts a rebalance: all members have to rejoin.',
  'kafka.rebalance.sentence_again': 'A member rejoins <b>{group}</b> and starts a rebalance.',
  'kafka.rebalance.sentence_left':
    'A member has left <b>{group}</b>: a rebalance assigns its partitions to any remaining members.',
  'kafka.rebalance.sentence_silent':
    'A member’s session in <b>{group}</b> has timed out: a rebalance assigns its partitions to any remaining members.',
  'kafka.generation.sentence':
    'Generation <b>{generation}</b> of <b>{group}</b> begins: the group leader now assigns the partitions.',
  'kafka.generation.why': '<v>members</v>= <b>{members}</b>',
  'kafka.assign.sentence': 'As group leader, <n>{node}</n> assigns <b>{partitions}</b> to <n>{member}</n>.',
  'kafka.assign.sentence_none': '<n>{node}</n> assigns no partition to <n>{member}</n> in this round.',
  'kafka.assign.why': '<v>strategy</v>= <b>{strategy}</b>',
  'kafka.assigned.sentence': 'As a member of <b>{group}</b>, <n>{node}</n> now reads <b>{partitions}</b>.',
  'kafka.assigned.sentence_none': '<n>{node}</n> is a member of <b>{group}</b>, but has no partition to read.',
  'kafka.assigned.why': '<v>newly assigned</v>= <b>{added}</b>; generation <b>{generation}</b>',
  'kafka.revoke.sentence':
    '<n>{node}</n> gives up <b>{partitions}</b>, and stops reading {partitions:it|them} for <b>{group}</b>.',
  'kafka.revoke.why': '<v>fetched messages discarded</v>= <b>{fetched}</b>',
  'kafka.resume.sentence':
    '<n>{node}</n> resumes reading <b>{partition}</b> at offset <b>{offset}</b>, which <b>{group}</b> has committed.',
  'kafka.commit.sentence': '<n>{node}</n> commits the offsets of <b>{group}</b> for <b>{partitions}</b>.',
  'kafka.commit.why':
    '<v>next offset</v>= <b>{offsets}</b>, valid once the coordinator confirms; messages done since the last commit <b>{records}</b>',
  'kafka.commit.sentence_transaction':
    '<n>{node}</n> learns that its transaction is committed, and with it the offsets of <b>{group}</b> for <b>{partitions}</b>.',
  'kafka.commit.why_transaction':
    '<v>next offset</v>= <b>{offsets}</b>; messages handled in this transaction <b>{records}</b>',
  'kafka.seek.sentence':
    '<n>{node}</n> reads its partitions from offset <b>{offset}</b> on, or from the end of one that is shorter.',
  'kafka.seek.why': '<v>partitions</v>= <b>{partitions}</b>; nothing changes for other groups',
  'kafka.fenced.sentence':
    '<n>{node}</n> is no longer a member of <b>{group}</b>: its partitions may belong to others by now.',
  'kafka.fenced.why': '<v>done but not committed</v>= <b>{uncommitted}</b>: the next owners handle these again',
  'kafka.too-slow.sentence': '<n>{node}</n> has not polled within max.poll.interval.ms, and leaves <b>{group}</b>.',
  'kafka.too-slow.why': '<v>since the last poll</v> <b>{waited}</b> ms; messages it still has <b>{records}</b>',
  'kafka.preferred.sentence': 'The controller <n>{node}</n> gives partitions back to their preferred leaders.',
  'kafka.preferred.why':
    '<v>partitions</v>= <b>{count}</b>, internal ones included; the first replica of each is in sync again',
  'kafka.shutdown.sentence':
    '<n>{node}</n> begins a controlled shutdown: it asks the controller to move its partitions to other leaders.',
  'kafka.shutdown.why': '<v>partitions that it leads</v>= <b>{count}</b>, internal ones included',
  'kafka.too-large.sentence': '<n>{node}</n> does not send message <b>{number}</b>: RecordTooLargeException.',
  'kafka.too-large.why': '<v>bytes</v>= <b>{bytes}</b> &gt; max.request.size = <b>{limit}</b>',
  'kafka.diverged.sentence':
    '<n>{node}</n> has read records that the leader of <b>{partition}</b> lacks, and goes back to offset <b>{offset}</b>, where the logs diverge.',
  'kafka.diverged.why': '<v>its position was</v> <b>{was}</b>',
  'kafka.static.sentence':
    '<n>{member}</n> is back in <b>{group}</b> within its session, and gets its partitions again without a rebalance.',
  'kafka.static.why': '<v>group.instance.id</v>= <b>{instance}</b>',
  'kafka.group-epoch.sentence':
    '<n>{member}</n> joins <b>{group}</b>: the coordinator <n>{node}</n> computes a new assignment without stopping the group.',
  'kafka.group-epoch.sentence_left':
    '<n>{member}</n> has left <b>{group}</b>: any others get its partitions with their next heartbeats.',
  'kafka.group-epoch.sentence_silent':
    'The session of <n>{member}</n> in <b>{group}</b> has timed out: any others get its partitions with their next heartbeats.',
  'kafka.group-epoch.why': '<v>group epoch</v>= <b>{generation}</b>; members <b>{members}</b>',
  'kafka.failed.sentence':
    '<b>{group}</b> refuses <n>{node}</n> with <b>{error}</b>. The error is fatal: it reads nothing until it is restarted.',
  'kafka.timeout.sentence': '<n>{node}</n> gets no answer from <n>{broker}</n> in time, and closes the connection.',
  'kafka.timeout.why': '<v>{request}</v> sent <b>{waited}</b> ms ago; requests in flight <b>{requests}</b>',

  'kafka.cell.over': 'handled (at a consumer)',
  'kafka.says.partition': 'Partition {index}',
  'kafka.says.leads': 'leader',
  'kafka.says.in-sync': 'in sync',
  'kafka.says.out': 'out of sync',
  'kafka.says.reading': '{partition}: {fetched} buffered',
  'kafka.says.unjoined': 'looks for its group',
  'kafka.says.joining': 'joins its group',
  'kafka.says.syncing': 'waits for its partitions',
  'kafka.says.left': 'has left its group',
  'kafka.panel.partitions': 'Partitions',
  'kafka.panel.offsets': 'Offsets of its replicas',
  'kafka.panel.group': 'Group {group}: {phase}, generation {generation}',
  'kafka.panel.reading': 'Partitions that it reads',
  'kafka.panel.batches': 'Batches not confirmed yet',
  'kafka.column.partition': 'partition',
  'kafka.column.leader': 'leader',
  'kafka.column.in-sync': 'in sync',
  'kafka.column.start': 'log start',
  'kafka.column.committed': 'high watermark',
  'kafka.column.end': 'log end',
  'kafka.column.epoch': 'epoch',
  'kafka.column.member': 'member',
  'kafka.column.reads': 'reads',
  'kafka.column.committed-offset': 'committed',
  'kafka.column.uncommitted': 'done, not committed',
  'kafka.column.fetched': 'fetched, not done',
  'kafka.column.lag': 'known lag',
  'kafka.column.messages': 'messages',
  'kafka.column.sequence': 'sequence',
  'kafka.column.attempt': 'attempt',

  'kafka.timer.next.next': '{node} produces a message',
  'kafka.timer.linger.next': '{node} sends a batch that has waited long enough',
  'kafka.timer.delivery.next': 'the delivery timeout of a batch of {node} expires',
  'kafka.timer.handled.next': '{node} is done with a message',
  'kafka.timer.heartbeat.next': 'a heartbeat of {node} to its coordinator is due',
  'kafka.timer.commit.next': 'an automatic commit of {node} is due',
  'kafka.timer.close.next': '{node} stops waiting for its last commit',
  'kafka.timer.join.next': '{node} tries again to reach the coordinator of its group',
  'kafka.timer.refresh.next': '{node} refreshes its metadata',
  'kafka.timer.reconnect.next': '{node} tries again to connect to a broker',
  'kafka.timer.patience.next': '{node} checks for requests that have timed out',
  'kafka.timer.beat.next': '{node} checks who the controller is',
  'kafka.timer.fence.next': '{node} looks for silent brokers',
  'kafka.timer.lag.next': '{node} looks for followers that are too slow',
  'kafka.timer.follow.next': '{node} asks the leaders for records again',
  'kafka.timer.retention.next': '{node} looks for old messages',
  'kafka.timer.compact.next': '{node} checks whether a log needs compaction',
  'kafka.timer.fetch.next': '{node} answers a waiting fetch',
  'kafka.timer.session.next': '{node} checks for expired sessions',
  'kafka.timer.rebalance.next': '{node} stops waiting for members to join',

  'rule.acknowledged-early': 'A message is committed only when all in-sync replicas have it',
  'rule.leader-out-of-sync': 'Only an in-sync replica may lead',
  'rule.epoch-ignored': 'A follower truncates what the new leader does not have',
  'rule.sequence-unchecked': 'A producer’s batches are appended in their order, each once',
  'rule.uncommitted-read': 'Consumers get only committed messages',

  'setting.system': 'broker',
  'setting.system.kafka': 'Kafka',
  'setting.system.rabbitmq': 'RabbitMQ',
  'setting.group.protocol.consumer.short': 'broker assigns',
  'setting.group.protocol.classic.short': 'classic groups',
  'setting.group.broker': 'Brokers and topic',
  'setting.group.producer': 'Producers',
  'setting.group.consumer': 'Consumers',
  'setting.num.partitions': 'partitions of the topic (num.partitions)',
  'setting.default.replication.factor': 'copies of each partition (default.replication.factor)',
  'setting.min.insync.replicas': 'in-sync replicas needed to write (min.insync.replicas)',
  'setting.unclean.leader.election.enable.false.short': 'in-sync replicas only',
  'setting.unclean.leader.election.enable.true.short': 'any replica may lead',
  'setting.unclean.leader.election.enable': 'unclean leader election (unclean.leader.election.enable)',
  'setting.acks': 'acknowledgements (acks)',
  'setting.acks.0': 'acks=0 (nobody)',
  'setting.acks.1': 'acks=1 (leader)',
  'setting.acks.all': 'acks=all (in sync)',
  'setting.linger.ms': 'milliseconds that a batch waits for more messages (linger.ms)',
  'setting.auto.commit.interval.ms': 'milliseconds between two commits (auto.commit.interval.ms)',
  'setting.max.poll.records': 'messages that one poll returns (max.poll.records)',
  'setting.partition.assignment.strategy.short': '{value} assignor',
  'setting.partition.assignment.strategy.range.short': 'eager',
  'setting.partition.assignment.strategy.cooperative-sticky.short': 'cooperative',
  'setting.partition.assignment.strategy': 'assignment strategy (partition.assignment.strategy)',
  'setting.session.timeout.ms': 'milliseconds without a heartbeat until a consumer is removed (session.timeout.ms)',
  'setting.enable.idempotence': 'idempotent producer (enable.idempotence)',
  'setting.request.timeout.ms': 'milliseconds that a client waits for an answer (request.timeout.ms)',
  'setting.batch.size': 'bytes of a full batch (batch.size)',

  'kafka.decide.sentence':
    '<n>{node}</n> ends the transaction (id <b>{transaction}</b>), and writes a marker to each of its partitions.',
  'kafka.decide.why': '<v>partitions</v>= <b>{partitions}</b>',
  'kafka.decide.sentence_commit':
    '<n>{node}</n> commits the transaction (id <b>{transaction}</b>): read_committed consumers will see its messages.',
  'kafka.decide.sentence_abort':
    '<n>{node}</n> aborts the transaction (id <b>{transaction}</b>): read_committed consumers will skip its messages.',
  'kafka.shut-out.sentence':
    '<n>{node}</n> is fenced and may not write: the transactional.id <b>{transaction}</b> has a newer epoch.',
  'kafka.warning.leaderless_one': '{count} partition has no running leader',
  'kafka.warning.leaderless_other': '{count} partitions have no running leader',
  'kafka.warning.under-replicated_one': '{count} partition is under-replicated',
  'kafka.warning.under-replicated_other': '{count} partitions are under-replicated',
  'kafka.row.partition': 'Partition {name}',
  'kafka.row.hash': 'hash({key})',
  'kafka.row.modulo': 'mod {partitions} = {index}',
  'kafka.row.keyless': 'no key',
  'kafka.row.none-left': 'idle: no partition is left',
  'kafka.row.idle': 'reads no partition',
  'kafka.chart.offsets': 'Partitions, and committed offsets (▲)',
  'kafka.chart.assigned': 'Partitions that each consumer reads',
  'kafka.chart.lag': 'Consumer lag of each partition',
  'kafka.chart.log-end': 'Log end offset at the leader',
  'metric.consumerLag': 'Consumer lag',
  'metric.consumerLag.scope': 'by committed offsets',
  'rule.aborted-read': 'Messages of aborted transactions are left out',
  'invariant.kafka.confirmed':
    'Barring unclean elections and lost disk writes, what acks=all has confirmed stays in the log',
  'invariant.kafka.confirmed.violated': 'A confirmed message was lost',
  'invariant.kafka.confirmed.broken': '<n>{node}</n> leads {partition} and lacks offset {offset}, which was confirmed.',
  'invariant.kafka.high-watermark':
    'Barring unclean elections and lost disk writes, a new leader has what consumers have read',
  'invariant.kafka.high-watermark.violated': 'A message that was read left the log',
  'invariant.kafka.high-watermark.broken':
    '<n>{node}</n> leads {partition} and lacks offset {offset}, which a consumer has read.',
  'invariant.kafka.order': 'An idempotent producer’s messages appear in a partition in order, each once',
  'invariant.kafka.order.violated': 'Messages were reordered or repeated',
  'invariant.kafka.order.broken':
    'Message {number} from <n>{origin}</n> is a duplicate or out of order: it follows message {before}, at offset {offset} of {partition}.',
  'invariant.kafka.same-log': 'A follower appends only to a log that agrees with its leader’s',
  'invariant.kafka.same-log.violated': 'Replicas differ at an offset',
  'invariant.kafka.same-log.broken':
    '<n>{node}</n> and its leader <n>{leader}</n> hold different messages at offset {offset} of {partition}.',
  'invariant.kafka.once': 'With transactions, each input message produces its output once',
  'invariant.kafka.once.violated': 'An output was repeated',
  'invariant.kafka.once.broken': '<n>{node}</n> has read the output for message {number} from <n>{origin}</n> twice.',
  'setting.auto.offset.reset': 'where a group without an offset begins (auto.offset.reset)',
  'setting.enable.auto.commit': 'automatic commits, not one after each poll (enable.auto.commit)',
  'setting.transactional.id': 'transactional id (transactional.id)',
  'setting.log.retention.bytes': 'bytes that a partition keeps (log.retention.bytes; −1: no limit)',
  'setting.log.retention.check.interval.ms':
    'milliseconds between two retention checks (log.retention.check.interval.ms)',
  'setting.log.segment.bytes': 'bytes of a segment (log.segment.bytes)',
  'setting.log.cleanup.policy': 'what happens to old messages (log.cleanup.policy)',
  'setting.log.cleaner.min.cleanable.ratio':
    'uncompacted share at which compaction begins (log.cleaner.min.cleanable.ratio)',
  'setting.log.cleaner.delete.retention.ms':
    'milliseconds that a tombstone outlasts compaction (log.cleaner.delete.retention.ms)',
  'setting.log.cleaner.backoff.ms': 'milliseconds between two runs of the log cleaner (log.cleaner.backoff.ms)',
  'setting.replica.lag.time.max.ms': 'milliseconds that a follower may lag and stay in sync (replica.lag.time.max.ms)',
  'setting.replica.fetch.wait.max.ms':
    'milliseconds that a follower’s fetch waits for records (replica.fetch.wait.max.ms)',
  'setting.broker.heartbeat.interval.ms': 'milliseconds between a broker’s heartbeats (broker.heartbeat.interval.ms)',
  'setting.broker.session.timeout.ms':
    'milliseconds of silence after which a broker is fenced (broker.session.timeout.ms)',
  'setting.offsets.topic.num.partitions': 'partitions of __consumer_offsets (offsets.topic.num.partitions)',
  'setting.group.initial.rebalance.delay.ms':
    'milliseconds that a new group waits for more members (group.initial.rebalance.delay.ms)',
  'setting.log.retention.ms': 'milliseconds that messages are kept (log.retention.ms)',
  'setting.transaction.timeout.ms': 'milliseconds after which an open transaction is aborted (transaction.timeout.ms)',
  'setting.max.in.flight.requests.per.connection':
    'unanswered requests on one connection (max.in.flight.requests.per.connection)',
  'setting.retries': 'how often a batch is sent again (retries)',
  'setting.retry.backoff.ms': 'milliseconds before a retry (retry.backoff.ms)',
  'setting.delivery.timeout.ms': 'milliseconds after which a producer gives up (delivery.timeout.ms)',
  'setting.group.id': 'consumer group (group.id)',
  'setting.max.poll.interval.ms': 'milliseconds allowed between two polls (max.poll.interval.ms)',
  'setting.heartbeat.interval.ms': 'milliseconds between a consumer’s heartbeats (heartbeat.interval.ms)',
  'setting.fetch.min.bytes': 'bytes that a fetch waits for (fetch.min.bytes)',
  'setting.fetch.max.wait.ms': 'milliseconds that a fetch waits at most (fetch.max.wait.ms)',
  'setting.max.partition.fetch.bytes': 'bytes of one partition in a fetch (max.partition.fetch.bytes)',
  'setting.isolation.level': 'which transactions a consumer reads (isolation.level)',
  'kafka.timer.transact.next': '{node} goes on with its transaction',
  'kafka.timer.transactions.next': '{node} looks for transactions that take too long',
  'kafka.node.controller': 'controller',
  'kafka.says.active': 'active controller',
  'kafka.says.standby': 'standby controller',
  'kafka.timer.poll.next': 'max.poll.interval.ms of {node} expires',
  'kafka.timer.balance.next': '{node} looks for preferred leaders',
  'kafka.timer.exit.next': '{node} exits',
  'kafka.warning.missing_one': '{count} confirmed message is missing from the leader’s log',
  'kafka.warning.missing_other': '{count} confirmed messages are missing from the leader’s log',
  'metric.messagesMissingFromLog': 'Confirmed messages that a new leader lacked',
  'setting.offsets.topic.replication.factor': 'replicas of __consumer_offsets (offsets.topic.replication.factor)',
  'setting.transaction.state.log.replication.factor':
    'replicas of __transaction_state (transaction.state.log.replication.factor)',
  'setting.transaction.state.log.min.isr':
    'in-sync replicas that __transaction_state needs (transaction.state.log.min.isr)',
  'setting.auto.create.topics.enable': 'create a topic when a client names it (auto.create.topics.enable)',
  'setting.auto.leader.rebalance.enable': 'preferred leaders take their partitions back (auto.leader.rebalance.enable)',
  'setting.leader.imbalance.check.interval.seconds':
    'seconds between two checks for preferred leaders (leader.imbalance.check.interval.seconds)',
  'setting.controlled.shutdown.enable':
    'a broker hands over its partitions before it stops (controlled.shutdown.enable)',
  'setting.message.max.bytes': 'bytes of the largest batch that a broker takes (message.max.bytes)',
  'setting.group.min.session.timeout.ms': 'shortest session that a consumer may ask for (group.min.session.timeout.ms)',
  'setting.group.max.session.timeout.ms': 'longest session that a consumer may ask for (group.max.session.timeout.ms)',
  'setting.group.consumer.session.timeout.ms':
    'milliseconds of a session in the consumer protocol (group.consumer.session.timeout.ms)',
  'setting.group.consumer.heartbeat.interval.ms':
    'milliseconds between heartbeats in the consumer protocol (group.consumer.heartbeat.interval.ms)',
  'setting.max.request.size': 'bytes of the largest record that a producer sends (max.request.size)',
  'setting.group.instance.id': 'id of a static member (group.instance.id)',
  'setting.group.protocol': 'rebalance protocol (group.protocol)',
  'setting.group.remote.assignor': 'assignor in the consumer protocol (group.remote.assignor)',
  'kafka.latest.sentence':
    '<b>{group}</b> has no offset for <b>{partition}</b>, so <n>{node}</n> begins at the end and skips all before offset <b>{offset}</b>.',
  'kafka.latest.why': '<v>auto.offset.reset</v>= latest',
  'kafka.warning.latest_one': 'auto.offset.reset=latest skipped messages in {count} partition',
  'kafka.warning.latest_other': 'auto.offset.reset=latest skipped messages in {count} partitions',
  'kafka.warning.duplicated_one': '{count} handled output is a duplicate',
  'kafka.warning.duplicated_other': '{count} handled outputs are duplicates',
  'metric.outputsDuplicated': 'Duplicate outputs that were handled',
  'ask.seek': 'Read from an offset',
  'ask.field.offset': 'offset',
  'ask.send': 'Send a message',
  'ask.tombstone': 'Delete a key',
  'ask.leave': 'Leave the group',
  'setting.transactional.id."".short': 'no transactions',
  'setting.transactional.id.short': 'transactions',
  'setting.group.instance.id."".short': 'dynamic members',
  'setting.group.instance.id.short': 'static members',
  'setting.controlled.shutdown.enable.true.short': 'controlled stop',
  'setting.controlled.shutdown.enable.false.short': 'abrupt stop',
  'setting.enable.auto.commit.true.short': 'auto-commit',
  'setting.enable.auto.commit.false.short': 'manual commit',
} as const satisfies Captions<'kafka'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
