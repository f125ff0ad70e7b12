import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for Multi-Paxos. */
export const texts = {
  'multi-paxos.message.Chosen': 'Chosen',
  'multi-paxos.message.HeartbeatReply': 'Ack',
  'multi-paxos.message.Promise': 'Promise',
  'multi-paxos.message.Accepted': 'Accepted',
  'multi-paxos.message.Fetch': 'Catch-up',
  'multi-paxos.message.Heartbeat': 'Heartbeat',
  'multi-paxos.message.Accept': 'Accept',
  'multi-paxos.message.Prepare': 'Prepare',
  'multi-paxos.strip': 'chosen entry of ballot 1',
  'multi-paxos.recover.sentence': '<n>{node}</n> restarted and read its promise and its accepted slots from disk.',
  'multi-paxos.recover.why':
    '<v>ballot</v>= <b>{ballot}</b>; newest slot <b>{slots}</b>. It has to learn again which slots are chosen',
  'multi-paxos.campaign.sentence':
    '<n>{node}</n> tries to become leader: it asks for promises for ballot {ballot}, in all slots from {slot} on.',
  'multi-paxos.campaign.why':
    '<v>ballot</v>= <b>{ballot}</b> > <b>{was}</b>; it needs <b>{majority}</b> of <b>{servers}</b> promises, its own included',
  'multi-paxos.promise.sentence': '<n>{node}</n> promised <n>{from}</n> to accept nothing below ballot {ballot}.',
  'multi-paxos.promise.why':
    '<v>ballot</v>= <b>{ballot}</b> > promised = <b>{promised}</b>; it reports <b>{slots}</b> accepted {slots:slot|slots}',
  'multi-paxos.prepare-refused.sentence':
    '<n>{node}</n> refused the Prepare from <n>{from}</n>: it has already promised this ballot or a higher one.',
  'multi-paxos.prepare-refused.why': '<v>ballot</v>= <b>{ballot}</b> ≤ promised = <b>{promised}</b>',
  'multi-paxos.promised.sentence': '<n>{node}</n> received the promise of <n>{from}</n>.',
  'multi-paxos.promised.why': '<v>promises</v>= <b>{promises}</b>; majority = <b>{majority}</b>',
  'multi-paxos.leader.sentence':
    '<n>{node}</n> became leader with ballot {ballot}. It now proposes a value for any slot left undecided.',
  'multi-paxos.leader.why':
    '<v>promises</v>= <b>{promises}</b> ≥ majority = <b>{majority}</b>; proposed again <b>{slots}</b>, gaps closed by a no-op <b>{gaps}</b>',
  'multi-paxos.follow.sentence': '<n>{node}</n> now follows <n>{leader}</n>, the leader of ballot {ballot}.',
  'multi-paxos.step-down.sentence':
    '<n>{node}</n> learned of a higher ballot from <n>{from}</n>, and becomes a follower.',
  'multi-paxos.step-down.why': '<v>promised</v>= <b>{promised}</b> > <b>{ballot}</b>',
  'multi-paxos.old-leader.sentence':
    '<n>{node}</n> rejected a message that <n>{from}</n> sent as the leader of an outdated ballot.',
  'multi-paxos.old-leader.why': '<v>ballot</v>= <b>{ballot}</b> < promised = <b>{promised}</b>',
  'multi-paxos.propose.sentence':
    '<n>{node}</n> proposed <b>{command}</b> for slot {slot}, without asking for promises again.',
  'multi-paxos.propose.why': '<v>ballot</v>= <b>{ballot}</b>; it needs <b>{majority}</b> of <b>{servers}</b> to accept',
  'multi-paxos.propose-refused.sentence': '<n>{node}</n> refused the request: it is not the leader.',
  'multi-paxos.accept.sentence': '<n>{node}</n> accepted what <n>{from}</n> proposes for slot {slot}.',
  'multi-paxos.accept.why': '<v>ballot</v>= <b>{ballot}</b>',
  'multi-paxos.accepted.sentence': '<n>{node}</n> learned that <n>{from}</n> has accepted the command for slot {slot}.',
  'multi-paxos.accepted.why': '<v>accepted by</v>= <b>{accepts}</b>; majority = <b>{majority}</b>',
  'multi-paxos.chosen.sentence':
    '<n>{node}</n> learns that the log is decided up to slot {slot}: a majority has accepted each command.',
  'multi-paxos.chosen.why':
    '<v>accepted by</v>= <b>{accepts}</b> ≥ majority = <b>{majority}</b>; known before: up to <b>{was}</b>; ballot <b>{ballot}</b>',
  'multi-paxos.apply.sentence': '<n>{node}</n> applied slot {slot}: <b>{command}</b>.',
  'multi-paxos.apply.sentence_no-op': '<n>{node}</n> applied slot {slot}, a no-op, which changes nothing.',
  'multi-paxos.apply.why': '<v>ballot</v>= <b>{ballot}</b>',
  'multi-paxos.fetch.sentence': '<n>{node}</n> lacks decided slots and asks <n>{leader}</n> for them.',
  'multi-paxos.fetch.why': '<v>missing</v>= slots <b>{slot}</b> to <b>{chosen}</b>',
  'multi-paxos.teach.sentence': '<n>{from}</n> lacks some decided slots, so <n>{node}</n> sent them.',
  'multi-paxos.teach.why': '<v>slots</v>= <b>{first}</b> to <b>{last}</b>',
  'multi-paxos.learn.sentence': '<n>{node}</n> added the missing entries from <n>{from}</n> to its log.',
  'multi-paxos.learn.why': '<v>slots</v>= <b>{first}</b> to <b>{last}</b>',
  'multi-paxos.read.sentence':
    'Before it answers a read, <n>{node}</n> confirms with a majority that it is still the leader.',
  'multi-paxos.read.sentence_unconfirmed': '<n>{node}</n> answers a read without waiting to hear that it still leads.',
  'multi-paxos.read.why': '<v>majority</v>= <b>{majority}</b>; slot <b>{slot}</b> must also be applied first',
  'multi-paxos.read.why_unconfirmed': 'It only requires that slot <b>{slot}</b> is applied',
  'multi-paxos.timer.election.next': 'the election timeout of {node} expires',
  'multi-paxos.timer.heartbeat.next': '{node} sends a heartbeat',

  'ask.propose-slot': 'Propose a command',
  'ask.lead': 'Try to lead now',

  'multi-paxos.panel.state': 'State',
  'multi-paxos.panel.log': 'Log',
  'multi-paxos.field.ballot': 'Promised ballot',
  'multi-paxos.field.leader': 'Leader',
  'multi-paxos.field.chosen': 'Decided up to slot',
  'multi-paxos.field.last': 'Newest slot',
  'invariant.multi-paxos.slot-agreement': 'All servers apply the same command in each slot',
  'invariant.multi-paxos.slot-agreement.violated': 'Servers applied different commands',
  'invariant.multi-paxos.slot-agreement.broken':
    '<n>{node}</n> and <n>{other}</n> applied different commands in slot {slot}.',
  'invariant.multi-paxos.ballot-owner': 'A ballot has one leader',
  'invariant.multi-paxos.ballot-owner.violated': 'A ballot was won twice',
  'invariant.multi-paxos.ballot-owner.broken':
    '<n>{node}</n> leads with ballot {ballot}, which <n>{other}</n> has already used.',
  'metric.multiPaxosMessages': 'Messages sent by Multi-Paxos',
  'metric.multiPaxosBytes': 'Bytes sent by Multi-Paxos',
  'metric.ballotsWon': 'Leaders so far',
  'metric.slotsChosen': 'Slots decided',
  'rule.read-unconfirmed': 'A leader asks whether it still leads before it answers a read',
  'multi-paxos.node.server': 'server',
  'multi-paxos.term': 'ballot {term}',
  'multi-paxos.disagree': 'Make two servers apply different commands in one slot.',
  'multi-paxos.disagree.answer':
    'Cuts, delays and crashes cannot do it. A new leader asks a majority, which includes a server that accepted the chosen command, and proposes that command again. Different commands require lost disks or a rule turned off. For instance, once a command is chosen, crash every server so that it loses its disk, restart them all, and propose another command to the new leader.',
  'setting.multi-paxos.electionTimeoutMin': 'shortest election timeout',
  'setting.multi-paxos.electionTimeoutMax': 'longest election timeout',
  'setting.multi-paxos.heartbeatInterval': 'heartbeat interval',
} as const satisfies Captions<'multi-paxos'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
