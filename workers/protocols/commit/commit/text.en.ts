import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for atomic commit. */
export const texts = {
  'commit.message.Refused.refused': 'No vote',
  'commit.message.PreCommitted': 'Ack',
  'commit.message.PreCommit': 'Pre-commit',
  'commit.message.Commit': 'Commit',
  'commit.message.Abort': 'Abort',
  'commit.message.Ask': 'Outcome?',
  'commit.message.Answer': 'Status',
  'commit.node.manager': 'resource manager',
  'commit.message.Begin': 'Vote request',
  'commit.message.Prepared': 'Yes vote',
  'commit.begin.sentence':
    '<n>{node}</n> asks all {managers} resource managers to do their part of the transaction and to vote.',
  'commit.work.sentence':
    '<n>{node}</n> does its part of the transaction. Until it has voted, it may still abort on its own.',
  'commit.prepared.sentence':
    '<n>{node}</n> sent <n>{coordinator}</n> its yes vote. From now on it holds its locks until it knows the outcome.',
  'commit.refuse.sentence':
    '<n>{node}</n> could not finish its part and aborts, which it may do because it has not voted yes.',
  'commit.vote.sentence': '<n>{node}</n> received a yes vote from <n>{from}</n>.',
  'commit.vote.why': '<v>votes</v>= <b>{heard}</b> of <b>{managers}</b>; it needs all of them',
  'commit.vote.why_majority':
    '<v>votes</v>= <b>{heard}</b> of <b>{managers}</b>; with the rule off, a majority is enough',
  'commit.acknowledged.sentence': '<n>{node}</n> received a reply to its pre-commit from <n>{from}</n>.',
  'commit.acknowledged.why': '<v>acknowledged</v>= <b>{heard}</b> of <b>{managers}</b>',
  'commit.acknowledged.sentence_asked':
    '<n>{node}</n> learned that <n>{from}</n> has restarted too, and does not know the outcome either.',
  'commit.acknowledged.why_asked': '<v>answers</v>= <b>{heard}</b> of <b>{managers}</b>',
  'commit.pre-commit.sentence':
    'All voted yes. <n>{node}</n> sends a pre-commit, so that the managers know this before any of them commits.',
  'commit.pre-commit.sentence_majority':
    '<n>{node}</n> sends a pre-commit although not all votes are in: that rule is off.',
  'commit.pre-commit.why': '<v>votes</v>= <b>{heard}</b> of <b>{managers}</b>',
  'commit.pre-committed.sentence':
    '<n>{node}</n> learned of the pre-commit from <n>{from}</n>, which stands for a yes from every manager.',
  'commit.commit.sentence': '<n>{node}</n> decided to commit the transaction.',
  'commit.commit.why': '<v>answers</v>= <b>{heard}</b> of <b>{managers}</b>',
  'commit.commit.sentence_timeout':
    '<n>{node}</n> stops waiting for replies to its pre-commit, and commits: it takes silence for a crash.',
  'commit.commit.why_timeout': '<v>acknowledged</v>= <b>{heard}</b> of <b>{managers}</b>',
  'commit.commit.reached': 'The coordinator commits',
  'commit.abort-refused.sentence':
    '<n>{node}</n> aborted the transaction, because <n>{from}</n> could not do its part.',
  'commit.abort-refused.why': '<v>yes votes</v>= <b>{heard}</b> of <b>{managers}</b>; one no is enough',
  'commit.abort-timeout.sentence': '<n>{node}</n> aborted the transaction: it timed out waiting for the votes.',
  'commit.abort-timeout.sentence_all-voted':
    '<n>{node}</n> aborted the transaction: it had all votes, but timed out before its decision was on disk.',
  'commit.abort-timeout.why': '<v>votes</v>= <b>{heard}</b> of <b>{managers}</b>',
  'commit.abort-timeout.reached': 'The coordinator aborts on a timeout',
  'commit.abort-recovered.sentence':
    '<n>{node}</n> restarted and found no decision on its disk, so it aborts the transaction.',
  'commit.ask-managers.sentence':
    '<n>{node}</n> crashed after its pre-commit, so it asks the managers for the outcome: they may have decided without it.',
  'commit.commit-learned.sentence':
    '<n>{node}</n> committed the transaction, because <n>{from}</n> has already committed it.',
  'commit.abort-learned.sentence':
    '<n>{node}</n> aborted the transaction, because <n>{from}</n> has already aborted it.',
  'commit.committed.sentence':
    '<n>{node}</n> learned the outcome from <n>{from}</n>, and committed its part of the transaction.',
  'commit.aborted.sentence':
    '<n>{node}</n> learned the outcome from <n>{from}</n>, and aborted its part of the transaction.',
  'commit.too-late.sentence':
    'The decision from <n>{from}</n> comes too late: <n>{node}</n> has already decided the opposite.',
  'commit.gone.sentence': '<n>{node}</n> restarted. Its disk holds no vote, so it aborts its part.',
  'commit.recover.sentence': '<n>{node}</n> restarted and read the state of the transaction from its disk.',
  'commit.tell.sentence': '<n>{node}</n> told <n>{from}</n> the outcome of the transaction.',
  'commit.ask.sentence':
    '<n>{node}</n> voted yes but does not know the outcome, so it asks the coordinator and the other managers.',
  'commit.answer.sentence': '<n>{node}</n> reported its own state to <n>{from}</n>.',
  'commit.abort-for.sentence':
    '<n>{node}</n> has no yes vote on record. It aborts, so that <n>{from}</n> need not wait any longer.',
  'commit.blocked.sentence':
    '<n>{node}</n> is blocked: no other manager knows the outcome, and only <n>{coordinator}</n> may decide.',
  'commit.blocked.why': '<v>asked</v>= <b>{asked}</b>, all of them have voted yes and wait too',
  'commit.blocked.sentence_unanswered':
    '<n>{node}</n> is blocked: nobody who answers knows the outcome, and <n>{coordinator}</n> is silent.',
  'commit.blocked.why_unanswered':
    '<v>answers</v>= <b>{answered}</b> of <b>{asked}</b>; a silent node may have committed or aborted',
  'commit.blocked.reached': 'A manager is blocked',
  'commit.elect.sentence':
    '<n>{node}</n> timed out waiting for a decision from <n>{coordinator}</n>, so it asks which nodes are still up.',
  'commit.state.sentence': '<n>{node}</n> learned that <n>{from}</n> is up and does not know the outcome either.',
  'commit.defer.sentence':
    '<n>{from}</n> is up and ranks ahead of <n>{node}</n>, so <n>{node}</n> leaves the decision to it.',
  'commit.take-over.sentence':
    '<n>{node}</n> takes over from <n>{coordinator}</n> as backup coordinator: no node that ranks ahead of it has answered.',
  'commit.backup-pre-commit.sentence':
    'The backup coordinator <n>{node}</n> has the pre-commit, so it sends it to the other managers before it commits.',
  'commit.alone-abort.sentence':
    '<n>{node}</n> aborts as backup coordinator: neither it nor any manager that answered has the pre-commit.',
  'commit.alone-commit.sentence':
    '<n>{node}</n> commits as backup coordinator: it and every manager that answered have the pre-commit.',
  'commit.timer.work.next': '{node} finishes its part',
  'commit.timer.patience.next': '{node} gives up its part',
  'commit.timer.timeout.next': '{node} stops waiting for answers',
  'commit.timer.decide.next': '{node} finishes writing to its disk',
  'commit.timer.silence.next': 'the timeout of {node} expires',

  'commit.says.no': 'voted no',
  'commit.says.yes': 'voted yes',
  'commit.says.coordinator': 'coordinator',
  'commit.says.backup': 'backup coordinator',
  'commit.says.manager': 'resource manager',
  'commit.says.down': 'Crashed',
  'role.idle': 'Not started',
  'role.working': 'Undecided',
  'role.prepared': 'Has voted yes',
  'role.pre-committed': 'Knows all said yes',
  'role.committed': 'Committed',
  'role.aborted': 'Aborted',
  'role.blocked': 'Blocked',
  'ask.begin': 'Begin the transaction',

  'commit.panel.votes': 'Voted yes',
  'commit.panel.acknowledged': 'Know that all voted yes',
  'commit.panel.waiting': 'Also waiting for the outcome',
  'commit.panel.answered': 'Answered its last request',
  'commit.column.manager': 'Manager',
  'commit.panel.transaction': 'Transaction',
  'commit.field.vote': 'Vote',
  'commit.field.outcome': 'Outcome',
  'commit.field.locks': 'Locks',
  'commit.value.open': 'not yet; may still abort',
  'commit.value.yes': 'yes',
  'commit.value.unknown': 'not known',
  'commit.value.free': 'none',
  'commit.value.held': 'held',
  'commit.activity.works': 'undecided',
  'commit.activity.held': 'voted yes',
  'commit.activity.waits': 'blocked',
  'commit.activity.lost': 'crash',
  'commit.sum.locked':
    'By {until} ms, <n>{node}</n> had held its locks for {until} − {voted} = <b>{locked} ms</b> after its vote',
  'commit.lane': '{node}',
  'commit.track.free': 'No manager was blocked',
  'commit.track.blocked': 'Blocked for {blocked} ms',
  'commit.figure.locked': 'longest wait after a vote',
  'commit.figure.blocked': 'longest time blocked',
  'commit.block': 'Block the transaction with a single crash.',
  'commit.block.answer':
    'With two phases, crash the coordinator after all managers have voted yes and before it sends its decision: they may neither commit nor abort. With three phases one crash cannot block them, because a manager takes over as coordinator.',
  'commit.disagree': 'Make one node commit and another abort.',
  'commit.disagree.answer':
    'With two phases, cuts and crashes cannot do it: a manager that has voted yes waits for the coordinator’s one decision, however long that takes. With three phases crashes cannot do it either, but a partition can: cut a manager off just before the pre-commit reaches it. A lost disk can cause it in either protocol.',

  'outcome.commit': 'commit',
  'outcome.abort': 'abort',
  'invariant.commit.atomic': 'All commit, or none does',
  'invariant.commit.atomic.violated': 'Some committed, and some aborted',
  'invariant.commit.atomic.broken': '<n>{node}</n> committed the transaction that <n>{other}</n> aborted.',
  'invariant.commit.all-voted': 'Nobody commits before everybody has voted',
  'invariant.commit.all-voted.violated': 'A commit came before all votes',
  'invariant.commit.all-voted.broken': '<n>{node}</n> committed, though <n>{other}</n> has not voted.',
  'invariant.commit.irrevocable': 'A decision is never reversed',
  'invariant.commit.irrevocable.violated': 'A decision was reversed',
  'invariant.commit.irrevocable.broken': '<n>{node}</n> both committed and aborted the transaction.',
  'invariant.commit.informed': 'Without faults, every manager that voted learns the decision',
  'invariant.commit.informed.violated': 'A manager never learned the decision',
  'invariant.commit.informed.broken': '<n>{node}</n> has voted, but never learns what <n>{other}</n> decided.',
  'metric.commitMessages': 'Messages sent',
  'metric.decisionMs': 'Decision time (ms)',
  'metric.lastInformedMs': 'Last manager informed at (ms)',
  'metric.blockedFromMs': 'Blocked from (ms)',

  'setting.commit.phases': 'phases',
  'setting.commit.work': 'time that a manager needs for its work',
  'setting.commit.patience': 'longest time for its work (0: no limit)',
  'setting.commit.timeout': 'coordinator’s timeout (0: none)',
  'setting.commit.silence': 'manager’s timeout after its vote (0: none)',
  'rule.commit-without-all': 'Only a yes from everybody commits',
  'rule.prepared-forgotten': 'A yes is stored before it is sent',
  'count.commit.managers': 'number of managers',
  'setting.phases.short': '{value} phases',
} as const satisfies Captions<'commit'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
