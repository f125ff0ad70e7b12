import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for Paxos, in the terms of "Paxos Made Simple". */
export const texts = {
  'paxos.message.ReadReply': 'Value read',
  'paxos.message.Proposed': 'Done',
  'paxos.message.Promise': 'Promise',
  'paxos.message.Accepted': 'Accepted',
  'paxos.message.Read': 'Read',
  'paxos.message.Propose': 'Client request',
  'paxos.message.Prepare': 'Prepare',
  'paxos.message.Accept': 'Accept',
  'paxos.message.Chosen': 'Chosen',
  'paxos.node.server': 'server',
  'paxos.node.client': 'client',
  'paxos.badge': 'ballot {ballot}',
  'paxos.recover.sentence': '<n>{node}</n> restarted, and read from disk what it had promised and accepted.',
  'paxos.recover.why': '<v>promised</v>= <b>{promised}</b>; accepted <b>{value}</b> in ballot <b>{accepted}</b>',
  'paxos.recover-chosen.sentence': '<n>{node}</n> restarted, and read from disk that <b>{value}</b> is chosen.',
  'paxos.recover-ballot.sentence':
    '<n>{node}</n> restarted, and read from disk that its next ballot must be above <b>{ballot}</b>.',
  'paxos.recover-blank.sentence':
    '<n>{node}</n> restarted and read its promise from disk. It has accepted nothing yet.',
  'paxos.recover-blank.why': '<v>promised</v>= <b>{promised}</b>, as its disk says',
  'paxos.hand-on.sentence':
    '<n>{node}</n> may not start ballots, so it forwards <b>{value}</b> to the proposer <n>{to}</n>.',
  'paxos.prepare.sentence':
    'To get <b>{value}</b> chosen, <n>{node}</n> sends Prepare for ballot {ballot}, asking the acceptors for promises.',
  'paxos.prepare.why':
    '<v>ballot</v>= <b>{ballot}</b> > <b>{was}</b>, the highest it knows; it needs <b>{majority}</b> of <b>{acceptors}</b> promises',
  'paxos.prepare-given.sentence':
    'To get <b>{value}</b> chosen, <n>{node}</n> sends Prepare for the given ballot {ballot}.',
  'paxos.prepare-given.why': '<v>promises needed</v>= <b>{majority}</b> of <b>{acceptors}</b>',
  'paxos.no-majority.sentence': '<n>{node}</n> may not send Accept: it lacks promises from a majority.',
  'paxos.no-majority.why': '<v>promises</v>= <b>{promises}</b> < majority = <b>{majority}</b>',
  'paxos.ask-again.sentence': '<n>{node}</n> sends Accept for ballot {ballot} again, still with <b>{value}</b>.',
  'paxos.refused.sentence': '<n>{node}</n> learned that <n>{from}</n> has refused ballot {ballot}.',
  'paxos.refused.why': '<v>promised</v>= <b>{promised}</b>',
  'paxos.prepare-again.sentence':
    '<n>{node}</n> tries again to get <b>{value}</b> chosen, with the higher ballot {ballot}.',
  'paxos.prepare-again.why':
    '<v>ballot</v>= <b>{ballot}</b> > <b>{was}</b>; attempt <b>{attempt}</b>; it needs <b>{majority}</b> of <b>{acceptors}</b> promises',
  'paxos.promise.sentence': '<n>{node}</n> promised <n>{from}</n> to accept nothing below ballot {ballot}.',
  'paxos.promise.why': '<v>ballot</v>= <b>{ballot}</b> > promised = <b>{promised}</b>; it reports no accepted value',
  'paxos.promise.sentence_unbound':
    '<n>{node}</n> answered the Prepare from <n>{from}</n> for ballot {ballot}, but records no promise: that rule is off.',
  'paxos.promise-accepted.sentence':
    '<n>{node}</n> gave <n>{from}</n> its promise for ballot {ballot}, and reported that it has already accepted <b>{value}</b>.',
  'paxos.promise-accepted.why':
    '<v>ballot</v>= <b>{ballot}</b> > promised = <b>{promised}</b>; accepted <b>{value}</b> in ballot <b>{accepted}</b>',
  'paxos.promise-accepted.sentence_unbound':
    '<n>{node}</n> told <n>{from}</n> that it has accepted <b>{value}</b>, but records no promise for ballot {ballot}: that rule is off.',
  'paxos.prepare-refused.sentence':
    '<n>{node}</n> refused the Prepare from <n>{from}</n> for ballot {ballot}: it has already promised this ballot or a higher one.',
  'paxos.prepare-refused.why': '<v>ballot</v>= <b>{ballot}</b> ≤ promised = <b>{promised}</b>',
  'paxos.promised.sentence': '<n>{node}</n> received the promise of <n>{from}</n> for ballot {ballot}.',
  'paxos.promised.why': '<v>promises</v>= <b>{promises}</b>; majority = <b>{majority}</b>',
  'paxos.ask.sentence': '<n>{node}</n> has promises from a majority and asks the acceptors to accept <b>{value}</b>.',
  'paxos.ask.why':
    '<v>promises</v>= <b>{promises}</b> ≥ majority = <b>{majority}</b>; none of them reports an accepted value, so {node} is free to choose',
  'paxos.adopt.sentence':
    '<n>{node}</n> must propose <b>{value}</b> now: an acceptor has accepted it, so it may already be chosen.',
  'paxos.adopt.why':
    '<v>newest accepted</v>= <b>{value}</b> in ballot <b>{newest}</b>, among <b>{promises}</b> {promises:promise|promises}; {node} had wanted <b>{own}</b>',
  'paxos.adopt.reached': 'A proposer adopts an accepted value',
  'paxos.accept.sentence': '<n>{node}</n> accepted <b>{value}</b> from <n>{from}</n> in ballot {ballot}.',
  'paxos.accept.why': '<v>ballot</v>= <b>{ballot}</b> ≥ promised = <b>{promised}</b>',
  'paxos.accept.why_below':
    '<v>ballot</v>= <b>{ballot}</b> < promised = <b>{promised}</b>, but the rule to refuse it is off',
  'paxos.accept-refused.sentence':
    '<n>{node}</n> refused <b>{value}</b> from <n>{from}</n>: it has promised to accept nothing below ballot {promised}.',
  'paxos.accept-refused.why': '<v>ballot</v>= <b>{ballot}</b> < promised = <b>{promised}</b>',
  'paxos.accepted.sentence': '<n>{node}</n> learned that <n>{from}</n> has accepted <b>{value}</b>.',
  'paxos.accepted.why': '<v>accepted by</v>= <b>{accepts}</b>; majority = <b>{majority}</b>',
  'paxos.chosen.sentence':
    '<n>{node}</n> learned that <b>{value}</b> is chosen: a majority has accepted it in ballot {ballot}.',
  'paxos.chosen.why':
    '<v>accepted by</v>= <b>{accepts}</b> ≥ majority = <b>{majority}</b>; any later majority shares a member with this one',
  'paxos.chosen.sentence_half':
    '<n>{node}</n> takes <b>{value}</b> as chosen in ballot {ballot}: the rule that a majority is more than half is off.',
  'paxos.chosen.why_half': '<v>accepted by</v>= <b>{accepts}</b> ≥ quorum = <b>{majority}</b>',
  'paxos.chosen.reached': 'A proposer learns that a value is chosen',
  'paxos.learn.sentence': '<n>{node}</n> learned from <n>{from}</n> that <b>{value}</b> is chosen.',
  'paxos.learn.why': '<v>ballot</v>= <b>{ballot}</b>, in which a majority accepted it',
  'paxos.tell.sentence':
    '<n>{node}</n> already knows the outcome, so it answers ballot {ballot} of <n>{from}</n> by reporting that <b>{value}</b> is chosen.',
  'paxos.late.sentence': 'A reply from <n>{from}</n> reached <n>{node}</n> too late: that ballot is already over.',
  'paxos.late.why': '<v>ballot of the answer</v>= <b>{ballot}</b>; now <b>{now}</b>',
  'paxos.late.sentence_forgotten':
    '<n>{node}</n> ignores a reply from <n>{from}</n>: it has restarted since it began that ballot.',
  'paxos.late.sentence_repeated':
    '<n>{node}</n> ignores a refusal from <n>{from}</n>, which had already promised this very ballot.',
  'paxos.outdone.sentence':
    '<n>{node}</n> learned of a higher ballot from <n>{from}</n>, and retries at once with a still higher one.',
  'paxos.outdone.why': '<v>promised</v>= <b>{promised}</b> > own ballot = <b>{ballot}</b>',
  'paxos.back-off.sentence':
    '<n>{node}</n> learned of a higher ballot and waits {pause} ms, so that the other proposer can finish.',
  'paxos.back-off.why':
    '<v>pause</v>= random(0, {most}) = <b>{pause}</b> ms; promised <b>{promised}</b> > <b>{ballot}</b>, as <n>{from}</n> says',
  'paxos.read.sentence': '<n>{node}</n> answered <n>{from}</n> that <b>{value}</b> is chosen.',
  'paxos.read.reached': 'A read is answered with the chosen value',
  'paxos.client-asks.sentence': '<n>{node}</n> asked <n>{to}</n> to propose <b>{value}</b>.',
  'paxos.client-reads.sentence':
    '<n>{node}</n> learned from <n>{from}</n> that its value is chosen, and now sends a read to <n>{to}</n>.',
  'paxos.client-read.sentence': '<n>{node}</n> learned from <n>{from}</n> that <b>{value}</b> is chosen.',
  'paxos.timer.timeout.next': '{node} gives up waiting and tries a higher ballot',
  'paxos.timer.backoff.next': '{node} has waited long enough',

  'word.paxos-promised': 'promised',
  'word.paxos-accepted': 'accepted',
  'paxos.says.promises': 'wants {value}, promises: {promises}',
  'paxos.says.accepts': 'proposes {value}, accepts: {accepts}',
  'paxos.says.outdone': 'wants {value}, outbid by ballot {ballot}',
  'paxos.says.chosen': 'chosen: {value}',
  'role.proposer': 'Proposer',
  'role.idle-proposer': 'Idle proposer',
  'role.acceptor': 'Acceptor',
  'role.learner': 'Learner',
  'role.informed': 'Knows the outcome',
  'role.client': 'Client',
  'ask.propose-value': 'Propose a value',
  'ask.field.wanted': 'value',

  'paxos.panel.knowledge': 'What it knows',
  'paxos.panel.ballot': 'Its ballot',
  'paxos.panel.ballot.wants': 'for {value}',
  'paxos.field.promised': 'Promised ballot',
  'paxos.field.accepted': 'Accepted (ballot: value)',
  'paxos.field.chosen': 'Chosen value',
  'paxos.field.unknown': 'not known',
  'paxos.column.acceptor': 'Acceptor',
  'paxos.column.promised': 'promised',
  'paxos.column.told': 'had accepted',
  'paxos.column.accepted': 'accepted',

  'paxos.chart.promises': 'Highest ballot ever promised',
  'paxos.chart.late': '× latest refused accepts',
  'paxos.chart.prepares': 'promises {from} ballot {ballot}',
  'paxos.chart.refused': 'accept {ballot} refused',
  'paxos.chart.too-late': 'accept {ballot}: {late} ms late',
  'paxos.chart.chosen': '“{value}” is chosen in ballot {ballot}',
  'paxos.chart.chosen-twice': '“{value}” is chosen in ballot {ballot}, and again in ballot {again}',
  'paxos.chart.unlearned': '“{value}” is chosen, but nobody knows it yet',
  'paxos.chart.also': '“{value}” is chosen too, in ballot {ballot}, but nobody has learned that.',
  'paxos.chart.short':
    'Ballot {ballot} ({value}) is accepted by <b>{accepts}</b> of the <b>{majority}</b> acceptors that it needs.',
  'paxos.chart.open': '{count} {count:ballot|ballots}, no decision yet',
  'paxos.chart.reason':
    '<n>{node}</n> refused the Accept for ballot {ballot} from <n>{from}</n>: <b>{late} ms</b> earlier it had promised ballot {promised}.',
  'paxos.chart.overlap':
    'The majorities of ballot {ballot} ({members}) and ballot {next} ({others}) share <b>{shared}</b>. Any two majorities overlap.',
  'paxos.chart.disjoint':
    'The quorums of ballot {ballot} ({members}) and ballot {next} ({others}) do not overlap, so each can choose its own value.',

  'invariant.paxos.agreement': 'Nobody learns of two chosen values',
  'invariant.paxos.agreement.violated': 'Two values were chosen',
  'invariant.paxos.agreement.broken':
    '<n>{node}</n> learned that <b>{value}</b> is chosen, but <n>{other}</n> learned <b>{otherValue}</b>.',
  'invariant.paxos.validity': 'Only proposed values are accepted',
  'invariant.paxos.validity.violated': 'A value that nobody proposed was accepted',
  'invariant.paxos.validity.broken': '<n>{node}</n> accepted <b>{value}</b>, which nobody has proposed.',
  'invariant.paxos.promises-kept': 'Acceptors keep their promises',
  'invariant.paxos.promises-kept.violated': 'An acceptor broke its promise',
  'invariant.paxos.promises-kept.broken':
    '<n>{node}</n> accepted a value in ballot {ballot}, after it had promised ballot {promised}.',
  'invariant.paxos.chosen-stays': 'A chosen value stays chosen',
  'invariant.paxos.chosen-stays.violated': 'A chosen value was replaced',
  'invariant.paxos.chosen-stays.broken':
    '<n>{node}</n> accepted <b>{value}</b> in ballot {ballot}, but <b>{chosen}</b> had been chosen in ballot {before}.',
  'metric.paxosMessages': 'Messages sent',
  'metric.paxosBytes': 'Bytes sent',
  'metric.ballots': 'Ballots begun',
  'metric.ballotRefusals': 'Refusals',
  'metric.firstChosenMs': 'Outcome known at (ms)',
  'paxos.over.sentence':
    '<n>{node}</n> cannot propose <b>{value}</b> any more: it knows that <b>{chosen}</b> is chosen.',
  'paxos.disagree': 'Make two servers decide differently.',
  'paxos.disagree.answer':
    'Cuts, delays and crashes cannot do it. A chosen value was accepted by a majority, and every later majority includes one of those acceptors, so every later proposer adopts the value. A disagreement requires an acceptor that loses its disk, or a rule turned off in the settings.',
  'paxos.quorum.promised': 'Ballot {ballot}: {count} of {all} promised',
  'paxos.quorum.accepted': 'Ballot {ballot}: {count} of {all} accepted {value}',
  'paxos.quorum.chosen': 'Ballot {ballot}: {count} of {all} chose {value}',
  'paxos.quorum.value': '{value}',
  'paxos.quorum.vote': '{ballot}: {value}',
  'paxos.quorum.nothing': 'nothing',
  'paxos.quorum.conflict': 'two values are chosen',
  'setting.paxos.quorum': 'acceptors needed (0: a majority)',
  'setting.paxos.thrifty': 'ask only as many acceptors as needed',
  'setting.paxos.backoff': 'longest back-off after the first refusal (0: none)',
  'setting.paxos.timeout': 'wait for a majority (0: for ever)',
  'setting.paxos.distinguished': 'the only proposer',
  'rule.no-promise': 'An answer to a prepare request is a promise',
  'count.paxos.servers': 'number of servers',
  'count.paxos.clients': 'number of clients',
  'setting.backoff.0.short': 'no back-off',
  'setting.backoff.short': 'back-off {value}',
} as const satisfies Captions<'paxos'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
