import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English texts for ZeroMQ. */
export const texts = {
  'zeromq.message.other': 'Handshake',
  'zeromq.message.CANCEL': 'Unsubscribe',
  'zeromq.message.SUBSCRIBE': 'Subscribe',
  'zeromq.message.Answer': 'Reply',
  'zeromq.message.Message': 'Message',
  'zeromq.title': '{pattern}',
  'zeromq.role.sender': 'sender',
  'zeromq.every': 'one every {time} ms',
  'zeromq.takes': '{time} ms each',
  'zeromq.connect.sentence': '<n>{node}</n> begins to connect to <n>{peer}</n>.',
  'zeromq.open.sentence': '<n>{node}</n> has completed the handshake with <n>{peer}</n>.',
  'zeromq.open.why': '<v>queued</v>= <b>{waiting}</b>',
  'zeromq.subscribed.sentence':
    '<n>{node}</n> receives a subscription from <n>{peer}</n>, which will not get messages published earlier.',
  'zeromq.subscribed.why': '<v>messages that begin with</v> “<b>{prefix}</b>”',
  'zeromq.subscribed.why_all': '<v>prefix</v>= “”, which matches every message',
  'zeromq.lost.sentence':
    '<n>{node}</n> has lost its connection to <n>{peer}</n>, and discards any messages queued for it.',
  'zeromq.lost.sentence_reconnects':
    '<n>{node}</n> has lost its connection to <n>{peer}</n> and reconnects. The messages queued for it are kept.',
  'zeromq.lost.sentence_unreached': '<n>{node}</n> cannot connect to <n>{peer}</n>, and will try again.',
  'zeromq.lost.why': '<v>queued</v>= <b>{waiting}</b>; messages in flight are not sent again',
  'zeromq.backlog.sentence': '<n>{node}</n> has message <b>{number}</b> ready, but still cannot send an earlier one.',
  'zeromq.backlog.why': '<v>waiting in the program</v>= <b>{waiting}</b>',
  'zeromq.blocked.sentence':
    '<n>{node}</n> blocks on message <b>{number}</b>: it knows of no peer whose queue has room.',
  'zeromq.blocked.sentence_answer':
    '<n>{node}</n> cannot send request <b>{number}</b>: it is still waiting for the answer to the previous one.',
  'zeromq.answered.sentence': '<n>{node}</n> receives the answer to request <b>{number}</b> from <n>{from}</n>.',
  'zeromq.answered.why': '<v>it took</v> <b>{took}</b> ms',
  'zeromq.answered.why_unawaited': '<v>DEALER</v> sends its next requests without waiting for this answer',
  'zeromq.unanswered.sentence':
    '<n>{node}</n> silently drops its answer to request <b>{number}</b>: the connection to <n>{peer}</n> is gone.',
  'zeromq.unanswered.sentence_full':
    '<n>{node}</n> silently drops its answer to request <b>{number}</b>: the queue for <n>{peer}</n> is full.',
  'zeromq.unanswered.sentence_mandatory':
    '<n>{node}</n> cannot answer request <b>{number}</b> from <n>{peer}</n>, and gets the error {error}.',
  'zeromq.stale.sentence':
    '<n>{node}</n> drops the answer to request <b>{number}</b> from <n>{from}</n>, for which it no longer waits.',
  'zeromq.mismatched.sentence':
    '<n>{node}</n> takes the answer to request <b>{number}</b> from <n>{from}</n> for the answer to request <b>{awaited}</b>.',
  'zeromq.mismatched.why': '<v>REQ_CORRELATE</v> is off, so nothing tells the two apart',
  'zeromq.close.sentence': '<n>{node}</n> closes its socket, in which nothing waits to be sent, and exits.',
  'zeromq.close.sentence_endless':
    '<n>{node}</n> closes its socket, and exits only when its queued messages have left.',
  'zeromq.close.sentence_limited':
    '<n>{node}</n> closes its socket, and waits up to <b>{linger}</b> ms for its queued messages to leave.',
  'zeromq.close.sentence_drops': '<n>{node}</n> closes its socket and drops its queued messages, because LINGER is 0.',
  'zeromq.close.why': '<v>queued</v>= <b>{waiting}</b>; <v>received and never handled</v>= <b>{unread}</b>',
  'zeromq.node.worker': 'Worker',
  'metric.answersMismatched': 'Answers taken for the wrong request',
  'zeromq.timer.linger.next': '{node} stops waiting for its queued messages',
  'zeromq.timer.publish.next': '{node} has a message to send',
  'zeromq.timer.handled.next': '{node} is done with a message',
  'zeromq.timer.connect.next': '{node} tries again to connect',
  'zeromq.timer.open.next': '{node} opens its socket',
  'zeromq.says.unconnected': '{peer} not connected, {count} queued',
  'zeromq.says.queued': '{count} queued for {peer}',
  'zeromq.says.awaits': 'awaits answer {number} from {from}',
  'zeromq.says.stuck': 'awaits answer {number}; {count} wait',
  'zeromq.says.blocked': '{count} cannot be sent',
  'zeromq.panel.pipes': 'Peers of this {socket}',
  'zeromq.panel.line': 'Received, not yet handled',
  'zeromq.column.peer': 'Peer',
  'zeromq.column.connected': 'online',
  'zeromq.column.subscriptions': 'prefixes',
  'zeromq.column.routing-id': 'routing id',
  'zeromq.column.sent': 'sent',
  'zeromq.column.waiting': 'waiting',
  'zeromq.column.message': 'message',
  'invariant.zeromq.lockstep': 'A REQ sends no request before the last one is answered',
  'invariant.zeromq.lockstep.violated': 'A REQ sent before its answer came',
  'invariant.zeromq.lockstep.broken': '<n>{node}</n> sent request {number} before the previous one was answered.',
  'invariant.zeromq.waits': 'PUSH, REQ and DEALER drop nothing when their peers have no room',
  'invariant.zeromq.waits.violated': 'A socket dropped instead of waiting',
  'invariant.zeromq.waits.broken': '<n>{node}</n> dropped message {number} instead of waiting.',
  'invariant.zeromq.filter': 'Subscribers get only messages that match their subscriptions',
  'invariant.zeromq.filter.violated': 'A subscriber got an unwanted message',
  'invariant.zeromq.filter.broken':
    '<n>{node}</n> got message {number}, although none of its subscriptions matches “{key}”.',
  'rule.zeromq-no-lockstep': 'A REQ waits for its answer',
  'rule.zeromq-push-drops': 'A PUSH waits for room',
  'rule.zeromq-filter-ignored': 'A PUB sends only what is wanted',
  'setting.group.zeromq': 'ZeroMQ',
  'setting.pattern': 'socket pattern',
  'setting.binds': 'who binds (the others connect)',
  'setting.binds.producers': 'producers',
  'setting.binds.consumers': 'consumers',
  'setting.binds.ends': 'both ends (workers connect)',
  'setting.LINGER': 'LINGER: ms to wait for queued messages on exit (−1: no limit)',
  'setting.REQ_CORRELATE': 'REQ_CORRELATE: match answers to requests',
  'setting.SUBSCRIBE': 'SUBSCRIBE: prefix of each subscriber',
  'setting.zeromq.connectFrom': 'when each consumer starts',
  'setting.SNDHWM': 'SNDHWM: messages that wait for a peer',
  'setting.RCVHWM': 'RCVHWM: messages that a program has not read',
  'setting.SNDBUF': 'SNDBUF: send buffer in bytes (−1: sized by Linux)',
  'setting.zeromq.RECONNECT_IVL': 'time before connecting again',
  'ask.zeromq-subscribe': 'Subscribe',
  'ask.zeromq-unsubscribe': 'Unsubscribe',
  'ask.field.prefix': 'prefix',
  'setting.IMMEDIATE': 'IMMEDIATE: queue only for connected peers',
  'setting.ROUTER_MANDATORY': 'ROUTER_MANDATORY: report answers that cannot be sent',
  'setting.REQ_RELAXED': 'REQ_RELAXED: send without an answer',
} as const satisfies Captions<'zeromq'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
