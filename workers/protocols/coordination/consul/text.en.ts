import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for Consul. */
export const texts = {
  'consul.message.Answer': 'Result',
  'consul.message.Health.ServiceNodes': 'Lookup',
  'consul.message.KVS.Get': 'Read',
  'consul.message.KVS.Apply': 'Write',
  'consul.message.Session.Renew': 'Renew session',
  'consul.message.Session.Apply': 'Session',
  'consul.message.Catalog.Register': 'Registration',
  'consul.node.server': 'server',
  'consul.node.reader': 'reader',
  'consul.node.instance': 'instance',
  'consul.program.sentence': 'The service on <n>{node}</n> has failed; its machine is still running.',
  'consul.program.sentence_recovered': 'The service on <n>{node}</n> has recovered.',
  'consul.check.sentence': '<n>{node}</n> checked its service’s health.',
  'consul.check.sentence_passing': '<n>{node}</n> finds that its service is healthy now, and tells the servers.',
  'consul.check.sentence_critical':
    '<n>{node}</n> finds that its service fails the health check, and tells the servers.',
  'consul.check.why': '<v>period of the check</v>= <b>{interval}</b> s',
  'consul.sync.sentence': '<n>{node}</n> compares its services with the catalogue (anti-entropy).',
  'consul.catalogue.sentence': '<n>{node}</n> updates its catalogue entry for <n>{member}</n>.',
  'consul.catalogue.sentence_passing': '<n>{node}</n> records that the health check of <n>{member}</n> passes.',
  'consul.catalogue.sentence_critical': '<n>{node}</n> marks <n>{member}</n> as critical, so lookups do not return it.',
  'consul.catalogue.sentence_alive': '<n>{node}</n> lists the machine <n>{member}</n> as alive.',
  'consul.catalogue.sentence_dead':
    '<n>{node}</n> lists the machine <n>{member}</n> as failed: gossip has declared it dead.',
  'consul.catalogue.sentence_left':
    '<n>{node}</n> removes <n>{member}</n> from the catalogue: it has left the cluster.',
  'consul.catalogue.why': '<v>index</v>= <b>{index}</b>; <v>healthy instances</v>= <b>{nodes}</b>',
  'consul.verify.sentence':
    '<n>{node}</n> gets a consistent read from <n>{client}</n>. Only a confirmed leader may answer it.',
  'consul.read.sentence': '<n>{node}</n> answers <n>{client}</n> from its catalogue.',
  'consul.read.sentence_default':
    '<n>{node}</n> answers <n>{client}</n> at once, assuming that it is still the leader.',
  'consul.read.sentence_consistent':
    '<n>{node}</n> answers <n>{client}</n>, now that a majority has confirmed its leadership.',
  'consul.read.sentence_unconfirmed':
    '<n>{node}</n> answers the consistent read of <n>{client}</n> without asking a majority.',
  'consul.read.sentence_stale': '<n>{node}</n> answers <n>{client}</n> from its local copy, without asking the leader.',
  'consul.read.why': '<v>index</v>= <b>{index}</b>; <v>healthy instances</v>= <b>{nodes}</b>',
  'consul.forward.sentence':
    '<n>{node}</n> is not the leader, so it forwards the request of <n>{client}</n> to <n>{leader}</n>.',
  'consul.no-leader.sentence':
    '<n>{node}</n> is not the leader and cannot forward the request, so <n>{client}</n> gets an error.',
  'consul.found.sentence': 'The <b>{mode}</b> read by <n>{node}</n> returns a new result.',
  'consul.found.sentence_no-leader': 'The <b>{mode}</b> read by <n>{node}</n> fails: the server cannot reach a leader.',
  'consul.found.sentence_silence': 'The <b>{mode}</b> read by <n>{node}</n> times out.',
  'consul.found.why': '<v>healthy instances</v>= <b>{nodes}</b>; <v>index</v>= <b>{index}</b>',
  'consul.found.why_no-leader': 'an error, so no list of instances',
  'consul.found.why_silence': 'no answer, so no list of instances',
  'consul.found-again.sentence':
    'The <b>{mode}</b> read by <n>{node}</n> returns the same instances as the previous one.',
  'consul.found-again.sentence_no-leader':
    'The <b>{mode}</b> read by <n>{node}</n> fails again: the server cannot reach a leader.',
  'consul.found-again.sentence_silence': 'The <b>{mode}</b> read by <n>{node}</n> times out again.',
  'consul.found-again.why': '<v>healthy instances</v>= <b>{nodes}</b>; <v>index</v>= <b>{index}</b>',
  'consul.found-again.why_no-leader': 'an error, so no list of instances',
  'consul.found-again.why_silence': 'no answer, so no list of instances',
  'consul.timeout.sentence':
    '<n>{node}</n> gets no answer from <n>{server}</n> in time. Its next request goes to <n>{next}</n>.',
  'consul.lock.sentence': '<n>{node}</n> has the lock on <b>{key}</b>.',
  'consul.lock.sentence_refused': '<n>{node}</n> no longer holds the lock on <b>{key}</b>.',
  'consul.lock.sentence_unreachable':
    '<n>{node}</n> can no longer read <b>{key}</b>, so it assumes that it has lost the lock.',
  'consul.lock.sentence_released':
    '<n>{node}</n> asks to release the lock on <b>{key}</b>. No lock-delay follows a release.',
  'consul.locked.sentence': '<n>{node}</n> records that the session <b>{session}</b> holds the lock on <b>{key}</b>.',
  'consul.locked.why': '<v>index</v>= <b>{index}</b>',
  'consul.delayed.sentence':
    '<n>{node}</n> refuses <n>{client}</n> the lock on <b>{key}</b>: the previous holder may still believe it has it.',
  'consul.delayed.why': '<v>lock-delay left at this request</v>= <b>{left}</b> s',
  'consul.session-ended.sentence':
    '<n>{node}</n> ends the session <b>{session}</b> and releases any locks that it holds.',
  'consul.session-ended.why': '<v>lock-delay</v>= <b>{delay}</b> s; locks released: <b>{keys}</b>',
  'consul.session-lost.sentence':
    '<n>{node}</n> learns that its session has ended, so it holds no lock on <b>{key}</b>.',
  'consul.timer.check.next': '{node} runs its health check',
  'consul.timer.sync.next': '{node} syncs its services with the catalogue',
  'consul.timer.look.next': '{node} looks the service up',
  'consul.timer.timeout.next': 'the request of {node} times out',
  'consul.timer.retry.next': '{node} tries again',
  'consul.timer.lock.next': '{node} renews its session',
  'consul.timer.session.next': '{node} asks for a session again',
  'consul.timer.acquire.next': '{node} asks for the lock again',
  'consul.timer.watch.next': '{node} checks its blocking query on the lock',
  'consul.timer.reconcile.next': '{node} compares the catalogue with the gossip member list',
  'consul.timer.sessions.next': '{node} checks sessions for expiry, if it leads',
  'consul.says.waits': 'wants the lock',
  'consul.says.silence': 'no answer',
  'consul.says.no-leader': 'no leader',
  'consul.says.locked': 'holds the lock',
  'consul.says.unlocked': 'no holder',
  'consul.says.healthy': '{healthy} healthy',
  'consul.chart.holders': 'Instances that believe they hold the lock',
  'consul.chart.instances': 'instances',
  'consul.chart.nobody': 'No running instance holds the lock',
  'consul.chart.believe_one': '{nodes} believes that it holds the lock',
  'consul.chart.believe_other': '{nodes} believe that they hold the lock',
  'consul.chart.delay':
    'A holder’s session ended at {ended} s. With the lock-delay, the earliest time for a new holder: {ended} + {delay} = <b>{free} s</b>.',
  'consul.panel.catalogue': 'Catalogue',
  'consul.panel.index': 'index {index}',
  'consul.panel.locks': 'Locks',
  'consul.panel.found': 'Last answers',
  'consul.column.instance': 'instance',
  'consul.column.check': 'health check',
  'consul.column.machine': 'machine',
  'consul.column.key': 'key',
  'consul.column.session': 'session',
  'consul.column.holder': 'holder',
  'consul.column.mode': 'mode',
  'consul.column.answer': 'answer',
  'consul.column.index': 'index',
  'consul.activity.waits': 'last lookup failed',
  'consul.activity.works': 'last answer',
  'consul.activity.lost': 'timeouts begin',
  'role.unhealthy': 'Broken',
  'role.holder': 'Believes it has the lock',
  'ask.break-program': 'Break its program',
  'ask.repair-program': 'Repair its program',
  'invariant.consul.consistent': 'A consistent read sees every earlier write',
  'invariant.consul.consistent.violated': 'A consistent read missed a write',
  'invariant.consul.consistent.broken':
    '<n>{node}</n> answered <n>{client}</n> with the state at index {index}, although entry {newest} had already been applied.',
  'invariant.consul.lock-delay': 'A lock is free only some time after its session has ended',
  'invariant.consul.lock-delay.violated': 'A lock was free too early',
  'invariant.consul.lock-delay.broken':
    'Session {session} acquired {key} only {seconds} s after the previous holder’s session ended.',
  'rule.consul-trusts-the-leader': 'Before a consistent read the leader asks a majority',
  'rule.consul-no-lock-delay': 'Locks of an ended session are held back for a while',
  'metric.lookups': 'Times the service was looked up',
  'metric.refusedWithoutLeader': 'Refused: no leader',
  'metric.refusedWithoutLeader.how': 'Attempts that were refused because there was no leader. ',
  'setting.consul.mode': 'read mode: default asks the leader, consistent also a majority, stale any server',
  'setting.consul.check': 'kind of health check: the agent probes the service, or the service reports within a TTL',
  'setting.consul.checkInterval': 'interval or TTL of the health check',
  'setting.consul.checkStatus': 'status of a health check until its first result',
  'setting.consul.syncInterval': 'anti-entropy interval',
  'setting.consul.lookInterval': 'time between two look-ups',
  'setting.consul.timeout': 'how long an agent waits for an answer',
  'setting.consul.sessionTtl': 'TTL of a session',
  'setting.consul.lockDelay': 'lock-delay: how long a lock stays unavailable after its session ends',
} as const satisfies Captions<'consul'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
