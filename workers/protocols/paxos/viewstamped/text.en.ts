import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for Viewstamped Replication. */
export const texts = {
  'viewstamped.message.NewState': 'Missing entries',
  'viewstamped.message.RecoveryResponse': 'Recovery response',
  'viewstamped.message.PrepareOk': 'PrepareOK',
  'viewstamped.message.GetState': 'Catch-up',
  'viewstamped.message.Recovery': 'Recovery',
  'viewstamped.message.StartView': 'New view',
  'viewstamped.message.DoViewChange': 'Do view change',
  'viewstamped.message.StartViewChange': 'Start view change',
  'viewstamped.message.Commit': 'Heartbeat',
  'viewstamped.message.Prepare': 'Prepare',
  'viewstamped.strip': 'committed entry of view 1',
  'viewstamped.term': 'view {term}',
  'viewstamped.prepare.sentence': '<n>{node}</n> logged <b>{command}</b> as operation {op} and sent it to all backups.',
  'viewstamped.prepare.why':
    '<v>view</v>= <b>{view}</b>; <b>{majority}</b> of <b>{replicas}</b> must have it, the primary included',
  'viewstamped.accept.sentence':
    '<n>{node}</n> appended operation {op} from <n>{from}</n> to its log and acknowledged it.',
  'viewstamped.accept.why': '<v>view</v>= <b>{view}</b>; it has everything before <b>{op}</b>',
  'viewstamped.prepared.sentence': '<n>{node}</n> learned that <n>{from}</n> has the log up to operation {op}.',
  'viewstamped.commit.sentence': 'All operations up to {op} are committed: a majority of the replicas has them.',
  'viewstamped.commit.why':
    '<v>have it</v>= <b>{having}</b> ≥ majority = <b>{majority}</b>; committed before: up to <b>{was}</b>; view <b>{view}</b>',
  'viewstamped.apply.sentence': '<n>{node}</n> executed operation {op}: <b>{command}</b>.',
  'viewstamped.apply.why': '<v>ordered in view</v> <b>{view}</b>',
  'viewstamped.refused.sentence': '<n>{node}</n> refused the request: it is not the primary.',
  'viewstamped.view-change.sentence':
    '<n>{node}</n> gives up on view {was} and starts a change to view {view}, whose primary is <n>{primary}</n>.',
  'viewstamped.view-change.why':
    '<v>view</v>= {was} + 1 = <b>{view}</b>; <b>{majority}</b> of <b>{replicas}</b> must agree',
  'viewstamped.join.sentence':
    '<n>{node}</n> learned from <n>{from}</n> of the change to view {view}, and leaves its old view.',
  'viewstamped.join.why': '<v>view</v>= <b>{view}</b> > <b>{was}</b>; its primary is <n>{primary}</n>',
  'viewstamped.agreed.sentence':
    'A majority agrees on view {view}, so <n>{node}</n> submits its log to that view’s primary, <n>{primary}</n>.',
  'viewstamped.agreed.sentence_own':
    'A majority agrees on view {view}. <n>{node}</n> is its primary, and counts its own log among those it collects.',
  'viewstamped.agreed.why':
    '<v>agreed</v>= <b>{wanting}</b> ≥ majority = <b>{majority}</b>; log up to <b>{op}</b>, last normal view <b>{last}</b>',
  'viewstamped.log.sentence': '<n>{node}</n> received the log of <n>{from}</n> for view {view}.',
  'viewstamped.log.why': '<v>logs</v>= <b>{logs}</b>; majority = <b>{majority}</b>',
  'viewstamped.forgotten.sentence':
    '<n>{node}</n> discards the log from <n>{from}</n>, which has crashed since sending it.',
  'viewstamped.forgotten.why':
    'The sender no longer remembers sending its log for view <b>{view}</b>, so that log cannot count towards a majority',
  'viewstamped.leader.sentence':
    '<n>{node}</n> is now the primary of view {view}, which starts from the log of <n>{from}</n>.',
  'viewstamped.leader.why':
    '<v>logs</v>= <b>{logs}</b> ≥ majority = <b>{majority}</b>; it takes the longest log (<b>{op}</b>) of the latest normal view (<b>{last}</b>)',
  'viewstamped.leader.why_longest':
    '<v>logs</v>= <b>{logs}</b> ≥ majority = <b>{majority}</b>; it takes the longest log (<b>{op}</b>), whatever its view (<b>{last}</b>)',
  'viewstamped.leader.sentence_first': '<n>{node}</n> is primary of view {view}, the group’s first view.',
  'viewstamped.leader.why_first': 'The view number determines the primary: there is no election',
  'viewstamped.follow.sentence': '<n>{node}</n> adopted the log of <n>{leader}</n>, the primary of view {view}.',
  'viewstamped.follow.why': '<v>log</v>= up to <b>{op}</b>; its own reached <b>{was}</b>',
  'viewstamped.fetch.sentence':
    '<n>{node}</n> may have missed operations, and asks <n>{from}</n> for a state transfer.',
  'viewstamped.fetch.why': '<v>asked for</v>= what follows operation <b>{op}</b> in view <b>{view}</b>',
  'viewstamped.teach.sentence': '<n>{node}</n> sent the part of the log that <n>{from}</n> had asked for.',
  'viewstamped.teach.why': '<v>operations</v>= <b>{operations}</b> after <b>{op}</b>',
  'viewstamped.learn.sentence': '<n>{node}</n> brought its log into line with that of <n>{from}</n>.',
  'viewstamped.learn.why': '<v>log</v>= up to <b>{op}</b>, before: <b>{was}</b>; view <b>{view}</b>',
  'viewstamped.recover.sentence':
    '<n>{node}</n> restarted with no state. It asks the others for theirs, and takes no part until it has recovered.',
  'viewstamped.recover.why':
    '<v>answers needed</v>= <b>{majority}</b> of the other replicas (of <b>{replicas}</b> in all), among them the primary',
  'viewstamped.respond.sentence': '<n>{node}</n> told <n>{from}</n> which view it is in.',
  'viewstamped.respond.why': '<v>view</v>= <b>{view}</b>; only its primary sends the log',
  'viewstamped.respond.sentence_log': '<n>{node}</n>, the primary of view {view}, sent <n>{from}</n> its whole log.',
  'viewstamped.respond.why_log': '<v>view</v>= <b>{view}</b>; log up to <b>{op}</b>',
  'viewstamped.response.sentence':
    '<n>{node}</n> received a recovery response from <n>{from}</n>, which is in view {view}.',
  'viewstamped.response.why':
    '<v>answers</v>= <b>{responses}</b>; majority = <b>{majority}</b>, and the primary must be among them',
  'viewstamped.recovered.sentence':
    '<n>{node}</n> has recovered: it has the log of <n>{leader}</n> and takes part again.',
  'viewstamped.recovered.why':
    '<v>answers</v>= <b>{responses}</b> ≥ majority = <b>{majority}</b>; latest view = <b>{view}</b>; log up to <b>{op}</b>',
  'viewstamped.timer.election.next': 'the timeout of {node} expires',
  'viewstamped.timer.heartbeat.next': '{node} sends its periodic message',
  'viewstamped.says.recovering': '{responses} {responses:answer|answers}',

  'ask.order': 'Submit a command',
  'ask.change-view': 'Begin a view change now',
  'role.view-primary': 'Primary',
  'role.backup': 'Backup',
  'role.view-change': 'Changing view',
  'role.view-change.with-term': 'Changing to {term}',
  'role.recovering': 'Recovering',

  'viewstamped.panel.state': 'State',
  'viewstamped.panel.log': 'Log',
  'viewstamped.field.view': 'View',
  'viewstamped.field.last': 'Last normal view',
  'viewstamped.field.op': 'Newest operation',
  'viewstamped.field.commit': 'Committed up to',
  'invariant.viewstamped.same-operations': 'All replicas execute the same operations in the same order',
  'invariant.viewstamped.same-operations.violated': 'Replicas executed different operations',
  'invariant.viewstamped.same-operations.broken':
    '<n>{node}</n> and <n>{other}</n> executed different commands as operation {op}.',
  'invariant.viewstamped.committed-kept': 'What is committed survives every view change',
  'invariant.viewstamped.committed-kept.violated': 'A view change lost a committed operation',
  'invariant.viewstamped.committed-kept.broken':
    '<n>{node}</n> began view {view} without operation {op}, which was committed.',
  'metric.viewstampedMessages': 'Messages sent by Viewstamped Replication',
  'metric.viewstampedBytes': 'Bytes sent by Viewstamped Replication',
  'metric.viewsBegun': 'Views started',
  'metric.operationsCommitted': 'Operations committed',
  'rule.longest-log-taken': 'A new view takes the log of the latest view, not the longest',
  'rule.recovery-skipped': 'After a crash a replica takes part in nothing until it has recovered',
  'viewstamped.node.replica': 'replica',
  'setting.viewstamped.electionTimeoutMin': 'shortest timeout before a view change',
  'setting.viewstamped.electionTimeoutMax': 'longest timeout before a view change',
  'setting.viewstamped.heartbeatInterval': 'heartbeat interval',
} as const satisfies Captions<'viewstamped'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
