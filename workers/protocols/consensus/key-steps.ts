import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { because, inA, inB, step, withAndWithout } from '../shared/scenarios/key-steps.ts';

const seventhCommitted = step(
  'raft.apply',
  { command: 'x ← 7' },
  'A majority has the log of {node}, so it commits {command}.',
  '多数服务器已保存 {node} 的日志，它提交了 {command}。',
  'An older entry is committed together with one of the leader’s own term.',
  '旧任期的条目随领导者本任期的条目一起提交。',
);
const newerLogWins = step(
  'raft.leader',
  {},
  '{node} is elected: its last entry is of term 3, and those of the voters of term 2 at most.',
  '{node} 当选：它最后一个条目属于任期 3，投票者的最多只到任期 2。',
  'Voters compare the terms of the last entries, not how many servers have them.',
  '投票时比较的是最后一个条目的任期，而不是它有几份副本。',
);
const reconnected = step('action.heal', {}, 'S5 is connected again.', 'S5 重新连上了。');
const newMembers = step(
  'raft.configuration',
  {},
  '{node} changes the members to {voters}.',
  '{node} 把成员改为 {voters}。',
);

export const keySteps: FamilySteps = {
  sentences: {
    'raft.election': say(
      '{node+} {node+:times|time} out, and {node+:asks|ask} for votes in term {term}.',
      '{node+} 超时，发起任期 {term} 的选举。',
      'No leader was heard for a whole election timeout.',
      '整个选举超时内都没有收到领导者的消息。',
    ),
    'raft.election_again': say(
      '{node+} {node+:has|have} no majority, and {node+:tries|try} again in term {term}.',
      '{node+} 没有赢得多数票，在任期 {term} 再次参选。',
    ),
    'raft.vote': say(
      '{node+} {node+:votes|vote} for {for}.',
      '{node+} 投票给 {for}。',
      'A server votes once a term, and only for a log at least as new as its own.',
      '每个任期只能投一票，且候选者的日志不能比自己的旧。',
    ),
    'raft.vote-refused-log': say(
      '{node+} {node+:refuses|refuse} to vote for {for}: its log is too old.',
      '{for} 的日志太旧，{node+} 拒绝投票。',
    ),
    'raft.leader': say(
      '{node} has {count} of {servers} votes, and leads term {term}.',
      '{node} 得到 {servers} 票中的 {count} 票，成为任期 {term} 的领导者。',
    ),
    'raft.follow': say(
      '{node+} {node+:follows|follow} {leader}.',
      '{node+} 开始跟随 {leader}。',
      'Each heartbeat of the leader restarts a follower’s election timer.',
      '领导者的每次心跳都会重置跟随者的选举定时器。',
    ),
    'raft.propose': say(
      '{node} adds a request to its log, as entry {index}.',
      '{node} 把请求写入日志，成为条目 {index}。',
    ),
    'raft.append': say(
      '{node+} {node+:copies|copy} the log of {leader} up to entry {last}.',
      '{node+} 从 {leader} 复制日志，直到条目 {last}。',
    ),
    'raft.commit': say(
      '{node} commits entry {index}: {count} of {servers} servers have it.',
      '{node} 提交条目 {index}：{servers} 台中已有 {count} 台保存。',
    ),
    'raft.commit-learned': say(
      '{node+} {node+:learns|learn} that entry {index} is committed.',
      '{node+} 得知条目 {index} 已提交。',
    ),
    'raft.truncate': say(
      '{node+} {node+:replaces|replace} conflicting entries with those of {leader}.',
      '{node+} 删除冲突的条目，换成 {leader} 的。',
    ),
    'raft.step-down': say('{node} hears of term {term}, and steps down.', '{node} 得知已到任期 {term}，随即退位。'),
    lost_raft: say(
      'Raft needs only a majority. But a follower that misses the leader’s heartbeats asks for votes.',
      'Raft 有多数派就能工作，但收不到领导者心跳的跟随者会发起选举。',
    ),
    stuck_raft: say('An entry is committed only when a majority has it.', '条目要复制到多数派才能提交。'),
  },
  named: {
    'raft-wrong-side': {
      stepsBefore: [
        step('raft.propose'),
        step('raft.append'),
        step('raft.matched'),
        step('raft.commit'),
        step('raft.commit-learned'),
      ],
      steps: [
        step('action.partition', {}, 'S1 and S2 are cut off from the other three.', 'S1 和 S2 与另外三台断开。'),
        step('raft.propose'),
        step(
          'raft.append',
          { node: 'S2' },
          'Only S2 gets entry {last}: two of five cannot commit it.',
          '只有 S2 收到条目 {last}，五台中只有两台，无法提交。',
        ),
        step('raft.election'),
        step('raft.vote'),
        step('raft.leader'),
        step(
          'raft.commit',
          {},
          '{node} commits its own entry {index} with {count} of {servers} servers.',
          '{node} 凭 {servers} 台中的 {count} 台，提交了自己的条目 {index}。',
        ),
      ],
    },
    'raft-election': {
      stepsBefore: [
        step('raft.election'),
        step('raft.vote'),
        step('raft.leader'),
        step('raft.follow'),
        step('raft.commit'),
      ],
      steps: [
        step(
          'action.crash',
          {},
          'The leader {node} crashes, and its heartbeats stop.',
          '领导者 {node} 崩溃，心跳中断。',
        ),
        step('raft.election'),
        step('raft.vote'),
        step('raft.leader'),
        step('raft.follow'),
      ],
    },
    'raft-split-vote': {
      stepsBefore: [
        step('raft.election'),
        step(
          'raft.vote-refused-itself',
          { notes: 12 },
          'Each has voted for itself, and refuses the others.',
          '大家都投给了自己，互相拒绝。',
        ),
        step('raft.election', { form: 'again' }),
        step('raft.vote'),
        step('raft.leader'),
      ],
      steps: [
        step('raft.election', {}, '{node} times out first, and asks for votes.', '{node} 最先超时，发起选举。'),
        step(
          'raft.election',
          {},
          'Only {node} times out too before that request arrives.',
          '请求送到之前，只有 {node} 也超时了。',
        ),
        step('raft.vote'),
        step('raft.vote-refused-voted'),
        step('raft.leader'),
        step('raft.concede'),
      ],
    },
    'raft-leader-crash': {
      stepsBefore: [
        step(
          'raft.propose',
          {},
          'The leader S1 logs x ← 7, and sends it to the followers.',
          '领导者 S1 把 x ← 7 写入日志，发给跟随者。',
        ),
        step('raft.append', {}, '{node+} copy x ← 7.', '{node+} 复制了 x ← 7。'),
        step(
          'action.crash',
          {},
          'In this scenario S1 crashes by itself, before it can commit x ← 7.',
          '按场景的设定，S1 还没提交 x ← 7 就崩溃了。',
        ),
        step('raft.election'),
        step('raft.vote'),
        step('raft.leader'),
        seventhCommitted,
      ],
      steps: [
        step('action.crash', {}, 'S1 crashes just after sending x ← 7.', 'S1 刚发出 x ← 7 就崩溃了。'),
        step(
          'raft.append',
          { last: 8 },
          'x ← 7 reaches only {node+}.',
          'x ← 7 只送到了 {node+}。',
          'It is not committed yet: only a leader can do that.',
          '它还没有提交，只有领导者才能提交。',
        ),
        step('raft.election'),
        step(
          'raft.vote-refused-log',
          {},
          '{node+} refuse: the log of {for} lacks x ← 7.',
          '{node+} 拒绝投票：{for} 的日志里没有 x ← 7。',
        ),
        step(
          'raft.leader',
          {},
          '{node}, which has x ← 7, wins a later election, in term {term}.',
          '有 x ← 7 的 {node} 后来在任期 {term} 当选。',
        ),
        seventhCommitted,
      ],
    },
    'raft-figure-7': {
      answerAt: 'last-step',
      ...withAndWithout([
        step('raft.append-refused-term-differs', { node: 'f' }),
        step('raft.back-up', { from: 'f' }),
        step('raft.append-refused-term-differs', { node: 'f' }),
        step('raft.back-up', { from: 'f' }),
        step('raft.truncate', { node: 'f' }),
      ]),
    },
    'raft-figure-8': {
      stepsBefore: [
        step('raft.leader'),
        step('raft.append'),
        step('raft.commit-waits'),
        step('action.crash'),
        newerLogWins,
        step('raft.truncate'),
        step('raft.commit'),
      ],
      steps: [
        step('raft.leader'),
        step('raft.append'),
        step(
          'raft.commit',
          {},
          '{node} commits entry {index} of the old term {term}, because {count} of {servers} servers have it.',
          '{servers} 台中已有 {count} 台保存，{node} 就提交了旧任期 {term} 的条目 {index}。',
        ),
        step('action.crash'),
        newerLogWins,
        step('raft.truncate'),
        step('check.raft.state-machine-safety'),
      ],
    },
    'raft-disruptive': {
      stepsBefore: [
        reconnected,
        step('raft.append-refused-term'),
        step('raft.step-down'),
        step('raft.vote-refused-log'),
        step('raft.election'),
        step('raft.leader'),
      ],
      steps: [
        reconnected,
        because(
          step('raft.concede'),
          'While alone, S5 only asked whether it could win, and kept its term.',
          'S5 被隔离时只做预投票，任期没有增加。',
        ),
        step('raft.append', { node: 'S5' }),
        step('raft.commit'),
      ],
    },
    'raft-prevote': {
      steps: [
        reconnected,
        inA('raft.concede'),
        inA('raft.append', { node: 'S5' }),
        inB('raft.append-refused-term'),
        inB('raft.step-down'),
        inB('raft.vote-refused-log'),
        inB('raft.leader'),
      ],
    },
    'raft-membership': {
      stepsBefore: [
        step('raft.catch-up'),
        newMembers,
        newMembers,
        newMembers,
        step('raft.removed'),
        step('raft.leader'),
      ],
      steps: [
        step('action.crash'),
        step('raft.catch-up'),
        newMembers,
        step(
          'raft.configuration-used',
          {},
          'Only S4 stores the change: two of four cannot commit it.',
          '只有 S4 保存了这次变更，四台中只有两台，无法提交。',
        ),
        step('raft.change-refused-busy'),
      ],
    },
    'raft-joint': {
      stepsBefore: [
        step('raft.catch-up'),
        step('raft.joint'),
        step('raft.commit', { form: 'joint' }),
        step('raft.configuration-used'),
        step('raft.removed'),
        step('raft.leader'),
      ],
      steps: [
        step('action.partition', {}, 'S4 and S5 are cut off.', 'S4 和 S5 被隔开。'),
        step('raft.joint-used'),
        step('raft.quorum-lost'),
        step('raft.pre-election'),
        step('raft.pre-election', { form: 'again' }),
      ],
    },
    'raft-transfer': {
      stepsBefore: [
        step('raft.timeout-now-sent'),
        step('raft.election'),
        step('raft.vote'),
        step('raft.leader'),
        step('raft.follow'),
      ],
    },
    'raft-bug-2015': {
      stepsBefore: [
        newMembers,
        step('raft.leader'),
        step('raft.change-refused-term'),
        step('raft.leader'),
        step('raft.commit'),
        step('raft.truncate'),
      ],
      steps: [
        newMembers,
        step('raft.leader'),
        step(
          'raft.configuration',
          {},
          '{node} does not know of that change, and makes its own: {voters}.',
          '{node} 不知道那次变更，自己又把成员改为 {voters}。',
          'A majority of these members need not overlap with a majority of those of S1.',
          '这组成员的多数派，与 S1 那组的多数派可以毫无交集。',
        ),
        step('raft.commit'),
        step('raft.leader'),
        step('check.raft.state-machine-safety'),
      ],
    },
    'raft-snapshot': {
      stepsBefore: [
        step('action.restart'),
        step('raft.append-refused-gap'),
        step('raft.snapshot-needed'),
        step('raft.snapshot-chunk'),
        step('raft.snapshot-installed'),
        step('raft.snapshot-sent'),
      ],
      steps: [
        step('action.restart'),
        step('raft.append-refused-gap'),
        step('raft.back-up'),
        step('raft.append', { node: 'S3', notes: 1 }),
        step('raft.append', { node: 'S3', notes: 1 }),
        step(
          'raft.append',
          { node: 'S3', notes: 12 },
          'S3 needs twelve more batches of entries.',
          'S3 又接收了十二批条目。',
        ),
      ],
    },
    'raft-lease': {
      stepsBefore: [
        step('action.partition'),
        step('raft.leader'),
        step('client.ok'),
        step('raft.read-index'),
        step('raft.quorum-lost'),
        step('raft.read-refused'),
      ],
      steps: [
        step('action.partition'),
        step('raft.leader'),
        step('client.ok'),
        step('raft.read-lease'),
        step('client.ok', { node: 'C1' }),
      ],
    },
    'raft-retry': {
      stepsBefore: [
        step('client.invoke'),
        step('kv.set'),
        step('lost.cut'),
        step('client.retry'),
        step('kv.duplicate'),
        step('client.ok'),
      ],
      steps: [
        step('client.invoke'),
        step('kv.set'),
        step('lost.cut'),
        step('client.retry'),
        step('kv.cas-refused'),
        step('client.fail'),
      ],
    },
    'raft-backbone': {
      stepsBefore: [
        step('action.cut'),
        step('lost.cut'),
        step('raft.commit'),
        step('link-state.spf-longer'),
        step('raft.append-refused-gap'),
        step('raft.append', { node: 'SNVA' }),
      ],
      steps: [
        step('action.cut'),
        step('lost.cut'),
        step('raft.pre-election'),
        step('raft.vote-refused-leader'),
        step('link-state.spf-longer'),
        step('raft.concede'),
      ],
    },
    'raft-chaos': {
      stepsBefore: [
        step('client.redirected'),
        step('raft.propose'),
        step('raft.append'),
        step('raft.commit'),
        step('raft.read'),
        step('client.ok'),
      ],
      steps: [
        step('action.crash'),
        step('raft.election'),
        step('raft.vote'),
        step('raft.leader'),
        step('client.retry'),
        step('client.redirected'),
        step('client.ok'),
      ],
    },
    'raft-lease-chaos': {
      stepsBefore: [
        step('client.invoke'),
        step('raft.read-lease'),
        step('client.ok'),
        step('raft.transfer'),
        step('raft.leader'),
        step('raft.read-lease'),
      ],
      steps: [step('client.invoke'), step('raft.read-index'), step('raft.read'), step('client.ok')],
    },
    'raft-small': {
      steps: [
        step('action.cut'),
        step('raft.recover', {}, 'S1 restarts, and has forgotten its vote for S2.', 'S1 重启，忘了自己已投票给 S2。'),
        step('raft.election'),
        step('raft.leader'),
        step(
          'raft.vote',
          {},
          'S1 votes again in term {term}, now for {for}.',
          'S1 在任期 {term} 又投了一票，这次投给 {for}。',
        ),
        step(
          'raft.leader',
          {},
          '{node} has a majority too: term {term} has two leaders.',
          '{node} 也得到多数票，任期 {term} 出现了两个领导者。',
        ),
      ],
    },
  },
};
