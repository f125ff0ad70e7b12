import type { Captions, LabelsIn } from '../../core/model/presentation/texts.ts';

/** English texts about messages, shared by all brokers. */
export const texts = {
  'broker.publish.sentence': '<n>{node}</n> sends message <b>{number}</b> to <n>{to}</n>.',
  'broker.publish.why': '<v>body</v>= <b>{bytes}</b> bytes',
  'broker.publish.sentence_subscribers':
    '<n>{node}</n> publishes message <b>{number}</b> to its subscribers, if it has any.',
  'broker.publish.sentence_waiting':
    '<n>{node}</n> is not connected: message <b>{number}</b> waits there until it can be sent.',
  'broker.publish.sentence_paced':
    '<n>{node}</n> holds message <b>{number}</b> back: <n>{to}</n> has yet to acknowledge too many earlier ones.',
  'broker.publish.sentence_keyed':
    '<n>{node}</n> sends message <b>{number}</b> with the key <b>{key}</b> to <n>{to}</n>.',
  'broker.publish.sentence_batched': '<n>{node}</n> queues message <b>{number}</b> for <b>{to}</b>.',
  'broker.publish.sentence_hashed':
    '<n>{node}</n> queues message <b>{number}</b> for <b>{to}</b>, like every message with the key <b>{key}</b>.',
  'broker.publish.why_hashed': '<v>murmur2({key}) mod partitions</v>= {hash} mod {partitions} = <b>{index}</b>',
  'broker.publish.sentence_queued':
    '<n>{node}</n> queues message <b>{number}</b> for <n>{to}</n>: it cannot leave yet.',
  'broker.send.sentence':
    '<n>{node}</n> sends message <b>{number}</b> to <n>{to}</n>, and will not learn whether it arrives.',
  'broker.repeat.sentence':
    '<n>{node}</n> sends message <b>{number}</b> to <n>{to}</n> again: it has received no confirmation.',
  'broker.repeat.why': 'if the broker has the message already, it will have it twice',
  'broker.confirm.sentence': '<n>{node}</n> receives the broker’s confirmation of message <b>{number}</b>.',
  'broker.confirm.why': '<v>waited for this confirmation</v> <b>{took}</b> ms',
  'broker.store.sentence':
    '<n>{node}</n> puts message <b>{number}</b> from <n>{origin}</n> into the queue for <b>{group}</b>.',
  'broker.store.why': '<v>its place in line on arrival</v>= <b>{waiting}</b>',
  'broker.store.why_shared': '<v>its place in line for the member {member} on arrival</v>= <b>{waiting}</b>',
  'broker.store.sentence_passed':
    '<n>{node}</n> passes message <b>{number}</b> from <n>{origin}</n> straight on to <n>{to}</n>.',
  'broker.store.why_passed': 'with QoS 0 it keeps no copy to send again',
  'broker.store.sentence_log': '<n>{node}</n> appends message <b>{number}</b> from <n>{origin}</n> to its log.',
  'broker.store.why_log': '<v>offset</v>= <b>{offset}</b>',
  'broker.deliver.sentence': 'Message <b>{number}</b> from <n>{origin}</n> has reached <n>{node}</n>.',
  'broker.deliver.why': '<v>delivery</v>= <b>{attempt}</b>; messages ahead of it at <n>{node}</n>: <b>{waiting}</b>',
  'broker.deliver.why_log': '<v>offset</v>= <b>{offset}</b> of {partition}; group <b>{group}</b>',
  'broker.work.sentence': '<n>{node}</n> starts handling message <b>{number}</b> from <n>{origin}</n>.',
  'broker.work.why': '<v>takes</v> <b>{takes}</b> ms; delivery <b>{attempt}</b>',
  'broker.work.why_log': '<v>takes</v> <b>{takes}</b> ms',
  'broker.work.sentence_keyed':
    '<n>{node}</n> starts handling message <b>{number}</b> (key <b>{key}</b>), from offset <b>{offset}</b> of <b>{partition}</b>.',
  'broker.work.why_keyed':
    'one consumer of {group} reads {partition}, offset by offset: messages with the key <b>{key}</b> keep the order of the log',
  'broker.handle.sentence': '<n>{node}</n> has finished handling message <b>{number}</b> from <n>{origin}</n>.',
  'broker.handle.why': '<v>delivery</v>= <b>{attempt}</b>; still waiting at <n>{node}</n>: <b>{waiting}</b>',
  'broker.handle.why_log':
    '<v>done and not committed</v>= <b>{uncommitted}</b>; if <n>{node}</n> dies, its group goes on from the committed offset',
  'broker.reject.sentence':
    '<n>{node}</n> cannot handle message <b>{number}</b> from <n>{origin}</n>, and rejects it without requeueing.',
  'broker.reject.sentence_requeue':
    '<n>{node}</n> cannot handle message <b>{number}</b> from <n>{origin}</n>, and asks the broker to requeue it.',
  'broker.reject.why': '<v>delivery</v>= <b>{attempt}</b>',
  'broker.forget.sentence':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>, which it has not begun to handle: the connection is gone.',
  'broker.forget.why':
    'it can be acknowledged only over that connection; the broker delivers it again if it still has it',
  'broker.settle.sentence':
    '<n>{node}</n> deletes message <b>{number}</b> (sent by <n>{origin}</n>) from the queue for <b>{group}</b>.',
  'broker.settle.why': '<v>messages that were waiting for delivery</v>= <b>{waiting}</b>',
  'broker.settle.why_shared': '<v>messages that were waiting for delivery to its member {member}</v>= <b>{waiting}</b>',
  'broker.settle.sentence_log':
    'A commit of <b>{group}</b> covers message <b>{number}</b> from <n>{origin}</n>, and any others before the committed offset.',
  'broker.settle.sentence_sent':
    '<n>{node}</n> passes its message <b>{number}</b> from the queue on to TCP, and keeps no copy.',
  'broker.settle.why_log': '<v>offset of this message</v>= <b>{offset}</b>; the broker keeps it all the same',
  'broker.return.sentence':
    'Message <b>{number}</b> from <n>{origin}</n> is back in the queue for <b>{group}</b>: <n>{from}</n> has not acknowledged it.',
  'broker.return.why': '<v>deliveries so far</v>= <b>{attempt}</b>',
  'broker.skip.sentence':
    '<n>{node}</n> skips messages of <b>{partition}</b>: retention deleted the next one before <b>{group}</b> read it.',
  'broker.skip.why': '<v>skipped</v>= <b>{messages}</b>; auto.offset.reset moves it to offset <b>{offset}</b>',
  'broker.supersede.sentence':
    '<n>{node}</n> deletes messages from <n>{origin}</n>: <b>{partition}</b> has newer ones with the same keys.',
  'broker.lose.sentence': 'Message <b>{number}</b> from <n>{origin}</n> is lost at <n>{node}</n>.',
  'broker.lose.sentence_crash': 'Message <b>{number}</b> from <n>{origin}</n> was lost when <n>{node}</n> crashed.',
  'broker.lose.sentence_truncated':
    '<n>{node}</n> truncates its log and loses message <b>{number}</b> from <n>{origin}</n>: the new leader does not have it.',
  'broker.lose.sentence_overrun':
    '<n>{node}</n> drops its message <b>{number}</b> for <n>{group}</n>: as far as it knows, that queue is at the high-water mark.',
  'broker.lose.sentence_unwanted':
    '<n>{node}</n> drops its message <b>{number}</b>: it holds no subscription that matches it.',
  'broker.lose.sentence_unserved':
    '<n>{node}</n> does not send its message <b>{number}</b> to <b>{group}</b>, from which it holds no matching subscription.',
  'broker.lose.sentence_closed':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>: its socket or its connection is closed.',
  'broker.lose.sentence_aborted':
    'The transaction of message <b>{number}</b> from <n>{origin}</n> is aborted: <b>{group}</b> will skip the message.',
  'broker.lose.sentence_abandoned': '<n>{node}</n> gives up on message <b>{number}</b>: no broker has confirmed it.',
  'broker.lose.sentence_misdirected':
    '<n>{node}</n> is not the leader of that partition, so it drops message <b>{number}</b> from <n>{origin}</n>.',
  'broker.lose.sentence_full':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>: the queue for <b>{group}</b> is full.',
  'broker.lose.sentence_refused':
    '<n>{node}</n> refuses message <b>{number}</b> from <n>{origin}</n>: the queue <b>{group}</b> is full.',
  'broker.lose.sentence_invalid':
    '<n>{node}</n> refuses message <b>{number}</b> from <n>{origin}</n>: its topic is not valid.',
  'broker.lose.sentence_unavailable':
    '<n>{node}</n> refuses message <b>{number}</b> from <n>{origin}</n>: it cannot be passed on to <b>{group}</b>.',
  'broker.lose.sentence_expired':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>: it has expired in <b>{group}</b>.',
  'broker.lose.sentence_unroutable':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>: no binding or subscription matches it.',
  'broker.lose.sentence_returned':
    '<n>{node}</n> returns message <b>{number}</b> to <n>{origin}</n>: it is mandatory, and no binding matches it.',
  'broker.lose.sentence_rejected':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>: it was rejected, and no dead-letter queue takes it.',
  'broker.lose.sentence_limit':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>: it is over its delivery limit, and no dead-letter queue takes it.',
  'broker.lose.sentence_unacknowledged':
    'Message <b>{number}</b> from <n>{origin}</n> is lost at <n>{node}</n>: without acknowledgements it is not sent again.',
  'broker.lose.sentence_away':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>: <b>{group}</b> is offline, and the message is not queued for it.',
  'broker.lose.sentence_missed':
    '<n>{node}</n> has no subscription of <b>{group}</b>, which misses message <b>{number}</b> from <n>{origin}</n>.',
  'broker.lose.sentence_late':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>: it came over a connection that is closed.',
  'broker.lose.sentence_ended':
    '<n>{node}</n> drops message <b>{number}</b> from <n>{origin}</n>: the session that it belongs to has ended.',
  'broker.lose.sentence_disconnected':
    '<n>{node}</n> has lost its connection, so it cannot publish message <b>{number}</b>, and does not keep it.',
  'broker.lose.sentence_unconnected':
    '<n>{node}</n> is not connected, so it drops its message <b>{number}</b>: with QoS 0 it queues nothing.',
  'broker.delivery.handled': 'handled by {node}',
  'broker.delivery.handled-at': 'handled, now again at {node}',
  'broker.delivery.handled-waits': 'handled by {node}, waits again',
  'broker.delivery.again': 'handled {times} times: {nodes}',
  'broker.delivery.lost': 'lost at {node}',
  'broker.delivery.lost-for': 'lost at {node} ({group})',
  'broker.delivery.refused': 'refused by {node}',
  'broker.delivery.returned': 'returned by {node}',
  'broker.delivery.abandoned': 'given up by {node}',
  'broker.delivery.aborted': 'transaction aborted',
  'broker.delivery.dead': 'dead-lettered',
  'broker.delivery.at': 'at {node}',
  'broker.delivery.flying': 'in flight',
  'broker.delivery.left': 'left {group} unhandled',
  'broker.delivery.waits': 'awaits delivery ({group})',
  'broker.delivery.waits-at': 'queued at {node}',
  'broker.delivery.waits-again': 'awaits redelivery ({group})',
  'broker.activity.waits': 'waits for delivery',
  'broker.activity.held': 'delivered, waits at a consumer',
  'broker.activity.works': 'being handled',
  'broker.activity.lost': 'requeued, interrupted, refused or lost',
  'broker.warning.lost': '{count} {count:message|messages} lost so far',
  'broker.warning.copies-lost': '{count} copies of {messages} {messages:message|messages} lost so far',
  'broker.warning.offline': '{count} stored only on a node that is down',
  'broker.warning.refused': '{count} {count:message|messages} refused',
  'broker.warning.returned': '{count} {count:message|messages} returned',
  'broker.warning.abandoned': '{count} {count:message|messages} given up',
  'broker.warning.aborted': '{count} {count:message|messages} aborted',
  'broker.warning.again': '{count} handled again ({groups})',
  'broker.chart.published': 'Published (messages per second)',
  'broker.chart.handled': 'Handled (messages per second)',
  'broker.node.producer': 'producer',
  'broker.node.broker': 'broker',
  'broker.node.consumer.add': 'Add a consumer',
  'broker.node.consumer': 'consumer',
  'broker.node.program': 'program',
  'invariant.broker.once': 'No message is handled twice where the broker rules that out',
  'invariant.broker.once.violated': 'A message was handled twice',
  'invariant.broker.once.broken':
    '<n>{node}</n> has handled message {number} from <n>{origin}</n>, which {group} had handled before.',
  'invariant.broker.kept': 'A message that was confirmed is not lost where the broker promises to keep it',
  'invariant.broker.kept.violated': 'A confirmed message was lost',
  'invariant.broker.kept.broken':
    'Message {number} from <n>{origin}</n> for {group} was confirmed, but <n>{node}</n> has lost it.',
  'metric.messagesPublished': 'Messages published',
  'metric.messagesConfirmed': 'Messages confirmed',
  'metric.messagesHandled': 'Messages consumed (once per receiver)',
  'metric.messagesHandledAgain': 'Handled again',
  'metric.messagesLost': 'Messages lost (once per receiver)',
  'metric.messagesRefused': 'Messages refused, returned, aborted or given up',
  'metric.messagesSuperseded': 'Superseded by compaction',
  'metric.messagesUnderWay': 'Messages in flight',
  'metric.messagesUnderWay.scope': 'per receiver',
  'metric.messagesStored': 'Unhandled in broker',
  'metric.messagesStored.scope': 'excl. duplicates',
  'metric.messagesStored.how': 'Stored, and not yet handled. ',
  'metric.messagesOffline': 'Stored only on nodes that are down',
  'invariant.broker.accounted': 'Every message is accounted for: no message vanishes without a cause',
  'invariant.broker.accounted.violated': 'A message vanished',
  'invariant.broker.accounted.broken':
    'Message {number} from <n>{origin}</n> is on no node, disk or connection, and nothing explains its loss.',
  'setting.group.workload': 'Workload',
  'setting.messages': 'messages per producer (0: no limit)',
  'setting.publishRate': 'messages per second per producer',
  'setting.spacing': 'time between messages',
  'setting.spacing.even': 'constant',
  'setting.spacing.poisson': 'random (Poisson)',
  'setting.messageBytes': 'bytes of a message',
  'setting.messageKeys': 'message keys (routing keys, topics), in turn',
  'setting.handling': 'processing time of each consumer',
  'setting.handling.one': 'processing time',
  'setting.handlingSpread': 'processing time distribution',
  'setting.handlingSpread.constant': 'constant',
  'setting.handlingSpread.exponential': 'exponential',
  'setting.publishFrom': 'time of the first message',
} as const satisfies Captions<'broker'>;

declare module '../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
