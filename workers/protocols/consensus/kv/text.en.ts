import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for the replicated store and its clients. */
export const texts = {
  'kv.message.RegisterClientReply': 'Registered',
  'kv.message.other': 'Result',
  'kv.message.RegisterClient': 'Registration',
  'kv.message.ClientRequest': 'Client request',
  'kv.message.ClientQuery': 'Client read',
  'kv.layer': 'Key-value store',
  'client.invoke.sentence': '<n>{client}</n> sends <n>{server}</n> a new request: <b>{text}</b>.',
  'client.invoke.why': '<v>operation</v>= number <b>{request}</b> of this client',
  'client.ok.sentence': '<n>{client}</n> received its answer from <n>{server}</n>: <b>{text}</b>.',
  'client.ok.why': '<v>took</v>= <b>{took}</b> ms, attempts <b>{attempt}</b>',
  'client.fail.sentence':
    '<n>{client}</n> is told that <b>{text}</b> was not carried out: the key does not hold the expected value.',
  'client.fail.sentence_expired':
    '<n>{client}</n> is told that <b>{text}</b> was not carried out: the servers do not know its session.',
  'client.fail.sentence_unanswered':
    '<n>{client}</n> gives up on the read <b>{text}</b>: no server has returned a value.',
  'client.fail.why': '<v>took</v>= <b>{took}</b> ms, attempts <b>{attempt}</b>',
  'client.info.sentence':
    '<n>{client}</n> gives up on <b>{text}</b>. It cannot know whether the operation has taken effect, or will later.',
  'client.info.why': '<v>took</v>= <b>{took}</b> ms, attempts <b>{attempt}</b>',
  'client.retry.sentence': '<n>{client}</n> still has no result, so it now asks <n>{server}</n>: <b>{text}</b>.',
  'client.retry.why': '<v>waited</v>= <b>{timeout}</b> ms; attempt <b>{attempt}</b> of <b>{attempts}</b>',
  'client.redirected.sentence':
    '<n>{server}</n> is not the leader, so <n>{client}</n> asks <n>{leader}</n> instead: <b>{text}</b>.',
  'client.waits.sentence':
    '<n>{server}</n> cannot answer <b>{text}</b>, so <n>{client}</n> waits for its timeout to expire.',
  'client.register.sentence':
    '<n>{client}</n> asks <n>{server}</n> for a session, which lets servers recognise repeated requests.',
  'client.register.soon': '{node} asks for a session',
  'client.registered.sentence':
    '<n>{client}</n> has a session: from now on, the servers recognise requests that it repeats.',
  'client.registered.why': '<v>clientId</v>= <b>{clientId}</b>, the index of the entry that registered it',
  'client.late.sentence':
    '<n>{client}</n> ignores a late answer from <n>{server}</n>: it is no longer waiting for that answer.',
  'kv.register.sentence':
    '<n>{node}</n> received a request for a session from <n>{client}</n>. Sessions are opened through the log.',
  'kv.request.sentence': '<n>{node}</n> received a request from <n>{client}</n>: <b>{text}</b>.',
  'kv.request.why': '<v>sequence</v>= <b>{sequence}</b>, attempt <b>{attempt}</b>',
  'kv.answer.sentence': '<n>{node}</n> answers request <b>{sequence}</b> of <n>{client}</n>.',
  'kv.query.sentence':
    '<n>{node}</n> received a read of <b>{key}</b> from <n>{client}</n>. It can be served without a log entry.',
  'kv.query.sentence_logged':
    '<n>{node}</n> received a read of <b>{key}</b> from <n>{client}</n>. In this protocol, reads go through the log too.',
  'kv.query.why': '<v>sequence</v>= <b>{sequence}</b>, which also counts requests for a session',
  'kv.proposed.sentence': 'The request of <n>{client}</n> is now entry {index} in the log of <n>{node}</n>.',
  'kv.proposed.why': '<v>sequence</v>= <b>{sequence}</b>, which also counts requests for a session',
  'kv.no-leader.sentence':
    '<n>{node}</n> cannot serve the request and names no leader, so <n>{client}</n> has to ask again.',
  'kv.not-leader.sentence': '<n>{node}</n> is not the leader, and tells <n>{client}</n> to ask <n>{leader}</n>.',
  'kv.not-leader.sentence_transfer': '<n>{node}</n> is handing leadership over, so <n>{client}</n> has to ask again.',
  'kv.session.sentence':
    '<n>{node}</n> opened a session for <n>{client}</n>, as every server does when it applies this entry.',
  'kv.session.why': '<v>clientId</v>= <b>{index}</b>, the index of the entry',
  'kv.set.sentence': '<n>{node}</n> carried out <b>{text}</b> for <n>{client}</n>.',
  'kv.set.why': '<v>{key}</v> was <b>{was}</b>; entry <b>{index}</b>, sequence <b>{sequence}</b>',
  'kv.get.sentence': '<n>{node}</n> applied a read by <n>{client}</n> from the log: <b>{text}</b>.',
  'kv.get.why': '<v>entry</v>= <b>{index}</b>, sequence <b>{sequence}</b>',
  'kv.cas-refused.sentence':
    '<n>{node}</n> did not carry out <b>{text}</b> for <n>{client}</n>: the key does not hold the expected value.',
  'kv.cas-refused.why': '<v>{key}</v>= <b>{was}</b>; entry <b>{index}</b>, sequence <b>{sequence}</b>',
  'kv.duplicate.sentence':
    '<n>{node}</n> recognised <b>{text}</b> from <n>{client}</n> as a duplicate, and did not carry it out again.',
  'kv.duplicate.why': '<v>sequence</v>= <b>{sequence}</b> is already in the session; this is entry <b>{index}</b>',
  'kv.expired.sentence': '<n>{node}</n> did not carry out <b>{text}</b>: it has no session for <n>{client}</n>.',
  'kv.expired.sentence_settled':
    '<n>{node}</n> did not carry out <b>{text}</b>: <n>{client}</n> is no longer waiting for the result.',
  'kv.expired.why': '<v>sequence</v>= <b>{sequence}</b>; this is entry <b>{index}</b>',
  'kv.read.sentence': '<n>{node}</n> read <b>{text}</b> for <n>{client}</n> from its own store.',
  'kv.read.sentence_serializable':
    '<n>{node}</n> answers <n>{client}</n> from its own state, which may be stale: {text}.',
  'kv.forwarded.sentence':
    '<n>{node}</n> is not the leader. It answers <n>{client}</n> once the leader has committed the request.',
  'kv.read.why': '<v>applied</v>= up to entry <b>{index}</b>; sequence <b>{sequence}</b>',
  'kv.abandon.sentence':
    '<n>{node}</n> can no longer answer the waiting clients, and tells them to try another server.',
  'kv.abandon.why': '<v>requests</v>= <b>{requests}</b>; what is in the log may still be committed by the next leader',
  'kv.nobody-waits.sentence': '<n>{node}</n> is no longer the leader, and has no request left to answer.',
  'kv.snapshot.sentence': '<n>{node}</n> saved its store and sessions in a snapshot, so that the log can be shortened.',
  'kv.snapshot.why': '<v>snapshot</v>= up to entry <b>{index}</b>: keys <b>{keys}</b>, sessions <b>{sessions}</b>',
  'kv.restore.sentence': '<n>{node}</n> loaded its store and sessions from a snapshot.',
  'kv.restore.why': '<v>snapshot</v>= up to entry <b>{index}</b>: keys <b>{keys}</b>, sessions <b>{sessions}</b>',
  'kv.timer.next.next': '{node} begins its next operation',
  'kv.timer.timeout.next': 'the timeout of {node} elapses',
  'ask.get': 'Read a key',
  'ask.put': 'Write a key',
  'ask.cas': 'Change a key if it holds a value',
  'ask.field.value': 'value',
  'ask.field.expected': 'if it holds',
  'kv.panel.store': 'Store',
  'kv.panel.applied': 'as of entry {index}',
  'kv.panel.sessions': 'Sessions',
  'kv.panel.session': 'Client',
  'kv.panel.operations': 'Operations',
  'kv.column.key': 'key',
  'kv.column.value': 'value',
  'kv.column.client': 'client',
  'kv.column.client-id': 'its id',
  'kv.column.sequence': 'sequence',
  'kv.column.answer': 'answer',
  'kv.column.request': 'number',
  'kv.column.operation': 'operation',
  'kv.column.outcome': 'outcome',
  'kv.column.attempts': 'attempts',
  'kv.column.took': 'ms',
  'kv.outcome.mismatch': 'no match',
  'kv.outcome.unanswered': 'no answer',
  'kv.outcome.expired': 'no session',
  'kv.outcome.unknown': 'unknown',
  'kv.field.server': 'asks',
  'kv.field.requests': 'operations',
  'invariant.linearizability': 'Clients see one store: their operations are linearizable',
  'invariant.linearizability.violated': 'Operations are not linearizable',
  'invariant.linearizability.broken':
    '<n>{client}</n> got a result that no valid order of the operations on {key} explains: <b>{text}</b>. Possible values: {values}.',
  'invariant.linearizability.broken_failed':
    '<n>{client}</n> was told that <b>{text}</b> failed, which no valid order of the operations on {key} explains. Possible values: {values}.',
  'invariant.clients-answered': 'After the faults, clients are answered again',
  'invariant.clients-answered.violated': 'Clients get no answers',
  'invariant.clients-answered.broken': 'Everything is repaired, but no client gets its requests carried out.',
  'metric.operationsOk': 'Operations that took effect',
  'metric.operationsFailed': 'Operations without effect, such as a CAS mismatch',
  'metric.operationsUnknown': 'Operations of unknown outcome',
  'metric.operationLatencyMeanMs': 'Mean latency of operations (ms)',
  'metric.operationLatencyMeanMs.scope': 'once sent',
  'metric.operationGapMaxMs': 'Max. answer gap (ms)',
  'metric.operationGapMaxMs.how': 'Answers to any client, from the first one on. ',
  'metric.operationLatencyP99Ms': 'p99 latency of operations (ms)',
  'metric.operationLatencyP99Ms.scope': 'once sent',
  'metric.operationRetries': 'Operations sent to the store again while they wait',
  'metric.linearizabilityUnknown': 'Keys that the linearizability check could not decide',
} as const satisfies Captions<'client' | 'kv'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
