import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { because, completeSteps, inA, inB, labelled, step, withAndWithout } from '../shared/scenarios/key-steps.ts';
import { raftTracer } from './raft/tracer.ts';
import { kvTracer } from './kv/tracer.ts';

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
  '{node} is elected: its last entry is of term 3, and those of the voters of term 2 at most.',
  '{node} 当选：它最后一个条目属于任期 3，投票者的最多只到任期 2。',
  'Voters compare the terms of the last entries, not how many servers have them.',
  '投票时比较的是最后一个条目的任期，而不是它有几份副本。',
);
const reconnected = step('action.heal', 'S5 is connected again.', 'S5 重新连上了。');
const newMembers = step(
  'raft.configuration',
  '{node} changes the members to {voters}.',
  '{node} 把成员改为 {voters}。',
);

export const keySteps: FamilySteps = {
  tracers: { raft: raftTracer, kv: kvTracer },
  labels: {
    'raft.election': ['election timeout', '选举超时'],
    'raft.pre-election': ['timeout: term stays {currentTerm}', '超时，任期仍为 {currentTerm}'],
    'raft.leader': ['{count} of {servers} votes', '得票 {count}/{servers}'],
    'raft.propose': ['entry {index} needs {majority} of {servers}', '条目 {index} 需 {majority}/{servers} 台保存'],
    'raft.commit': ['{count} of {servers} confirm: committed', '{count}/{servers} 台已确认：提交'],
    'raft.vote-refused-voted': ['already voted for {votedFor}', '已投给 {votedFor}'],
    'raft.vote-refused-log': ['own log is newer', '自己的日志较新'],
    'raft.vote-refused-leader': ['still hears a leader', '仍能听到领导者'],
    'raft.append-refused-term': ['term {term} < {currentTerm}', '任期 {term} < {currentTerm}'],
    'raft.append-refused-term-differs': [
      'entry {prevLogIndex}: term {mine} ≠ {prevLogTerm}',
      '条目 {prevLogIndex}：任期 {mine} ≠ {prevLogTerm}',
    ],
    'raft.append-refused-gap': ['has no entry {prevLogIndex}', '缺少条目 {prevLogIndex}'],
    'raft.back-up': ['next for {from}: {was} → {nextIndex}', '{from} 的下一条：{was} → {nextIndex}'],
    'raft.truncate': ['overwritten from entry {first}', '从条目 {first} 起被覆盖'],
    'raft.step-down': ['term {term} > {was}: steps down', '任期 {term} > {was}：退位'],
    'raft.quorum-lost': ['hears {count} of {servers}: steps down', '只联系到 {count}/{servers} 台：退位'],
    'raft.quorum-lost_joint': [
      'hears {countOld}/{serversOld} old, {count}/{servers} new',
      '联系到旧成员 {countOld}/{serversOld}，新成员 {count}/{servers}',
    ],
    'raft.configuration': ['majority now {majority} of {servers}', '多数派变为 {majority}/{servers}'],
    'raft.change-refused-busy': ['one change at a time', '一次只能有一个变更'],
    'raft.read-lease': ['own clock: {left} ms of lease left', '按自己的时钟，租约还剩 {left} ms'],
    'raft.read': ['{count} of {servers} confirm the leader', '{count}/{servers} 台确认其领导地位'],
    'raft.recover': ['vote on disk: {votedFor}', '磁盘上的投票：{votedFor}'],
    'kv.read': ['reads its own copy', '读本地副本'],
    'kv.cas-refused': ['refused: {key} is {was}', '拒绝：{key} 已是 {was}'],
    'client.retry': ['no result: tries {server}', '没有结果，改问 {server}'],
  },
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
      '{node+} {node+:votes|vote} for {for} in term {term}.',
      '{node+} 在任期 {term} 投票给 {for}。',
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
      '{node} commits entry {index}: it knows that {count} of {servers} servers have it.',
      '{node} 提交条目 {index}：它得知 {servers} 台中已有 {count} 台保存。',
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
    'raft.catch-up': say(
      '{node} begins to bring {server+} up to date.',
      '{node} 开始帮 {server+} 补齐日志。',
      'A new server gets no vote until it has caught up, so that it cannot hold up commits.',
      '新服务器追上日志之前没有投票权，以免拖住提交。',
    ),
    'raft.caught-up': say('{server+} {server+:has|have} caught up.', '{server+} 追上了日志。'),
    'raft.configuration': say(
      '{node} changes the voters to {voters}: a majority is now {majority} of {servers}.',
      '{node} 把投票成员改为 {voters}，多数派变为 {servers} 台中的 {majority} 台。',
    ),
    lost_raft: say(
      'Raft needs only a majority. But a follower that misses the leader’s heartbeats asks for votes.',
      'Raft 有多数派就能工作，但收不到领导者心跳的跟随者会发起选举。',
    ),
  },
  named: completeSteps({
    'raft-wrong-side': {
      stepsBefore: ['raft.propose', 'raft.append', 'raft.matched', 'raft.commit', 'raft.commit-learned'],
      steps: [
        step('action.partition', 'S1 and S2 are cut off from the other three.', 'S1 和 S2 与另外三台断开。'),
        'raft.propose',
        step(
          'raft.append',
          { node: 'S2' },
          'Only S2 gets entry {last}: two of five cannot commit it.',
          '只有 S2 收到条目 {last}，五台中只有两台，无法提交。',
        ),
        'raft.election',
        'raft.vote',
        'raft.leader',
        step(
          'raft.commit',
          '{node} commits its own entry {index} with {count} of {servers} servers.',
          '{node} 凭 {servers} 台中的 {count} 台，提交了自己的条目 {index}。',
        ),
      ],
    },
    'raft-election': {
      stepsBefore: ['raft.election', 'raft.vote', 'raft.leader', 'raft.follow', 'raft.commit'],
      steps: [
        step('action.crash', 'The leader {node} crashes, and its heartbeats stop.', '领导者 {node} 崩溃，心跳中断。'),
        'raft.election',
        'raft.vote',
        'raft.leader',
        'raft.follow',
      ],
    },
    'raft-split-vote': {
      stepsBefore: [
        'raft.election',
        step(
          'raft.vote-refused-itself',
          { notes: 12 },
          'Each has voted for itself, and refuses the others.',
          '大家都投给了自己，互相拒绝。',
        ),
        step('raft.election', { form: 'again' }),
        'raft.vote',
        'raft.leader',
      ],
      steps: [
        step('raft.election', '{node} times out first, and asks for votes.', '{node} 最先超时，发起选举。'),
        step(
          'raft.election',
          'Only {node} times out too before that request arrives.',
          '请求送到之前，只有 {node} 也超时了。',
        ),
        'raft.vote',
        'raft.vote-refused-voted',
        'raft.leader',
        'raft.concede',
      ],
    },
    'raft-leader-crash': {
      stepsBefore: [
        step(
          'raft.propose',
          'The leader S1 logs x ← 7, and sends it to the followers.',
          '领导者 S1 把 x ← 7 写入日志，发给跟随者。',
        ),
        step('raft.append', '{node+} copy x ← 7.', '{node+} 复制了 x ← 7。'),
        step('action.crash', 'S1 crashes before it can commit x ← 7.', 'S1 还没提交 x ← 7 就崩溃了。'),
        'raft.election',
        'raft.vote',
        'raft.leader',
        seventhCommitted,
      ],
      steps: [
        step('action.drop', 'The message with x ← 7 for S2 is lost.', '发给 S2 的 x ← 7 在途中丢失。'),
        step(
          'raft.append',
          { last: 8 },
          'x ← 7 reaches only {node+}.',
          'x ← 7 只送到了 {node+}。',
          'It is not committed yet: only a leader can do that.',
          '它还没有提交，只有领导者才能提交。',
        ),
        'action.crash',
        'raft.election',
        step(
          'raft.vote-refused-log',
          '{node+} refuse: the log of {for} lacks x ← 7.',
          '{node+} 拒绝投票：{for} 的日志里没有 x ← 7。',
        ),
        step(
          'raft.leader',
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
        step('raft.back-up', { from: 'f' }, 'L goes back further for f.', 'L 为 f 继续往前回退。'),
        step('raft.truncate', { node: 'f' }),
      ]),
    },
    'raft-figure-8': {
      stepsBefore: [
        'raft.leader',
        'raft.append',
        'raft.commit-waits',
        'action.crash',
        newerLogWins,
        'raft.truncate',
        'raft.commit',
      ],
      steps: [
        'raft.leader',
        'raft.append',
        step(
          'raft.commit',
          '{node} commits entry {index} of the old term {term}, because {count} of {servers} servers have it.',
          '{servers} 台中已有 {count} 台保存，{node} 就提交了旧任期 {term} 的条目 {index}。',
        ),
        'action.crash',
        labelled(['last term 3 > 2: elected', '末条任期 3 > 2：当选'], newerLogWins),
        'raft.truncate',
        'check.raft.state-machine-safety',
      ],
    },
    'raft-disruptive': {
      stepsBefore: [
        reconnected,
        'raft.append-refused-term',
        'raft.step-down',
        'raft.vote-refused-log',
        'raft.election',
        'raft.leader',
      ],
      steps: [
        reconnected,
        because(
          labelled(['PreVote: term still {term}', 'PreVote：任期仍为 {term}'], 'raft.concede'),
          'While alone, S5 only asked whether it could win, and kept its term.',
          'S5 被隔离时只做预投票，任期没有增加。',
        ),
        step('raft.append', { node: 'S5' }),
        'raft.commit',
      ],
    },
    'raft-prevote': {
      steps: [
        reconnected,
        labelled(['PreVote: term still {term}', 'PreVote：任期仍为 {term}'], inA('raft.concede')),
        inA('raft.append', { node: 'S5' }),
        inB('raft.append-refused-term'),
        inB('raft.step-down'),
        inB('raft.vote-refused-log'),
        inB('raft.leader'),
      ],
    },
    'raft-membership': {
      stepsBefore: ['raft.catch-up', newMembers, newMembers, newMembers, 'raft.removed', 'raft.leader'],
      steps: [
        'action.crash',
        'raft.catch-up',
        newMembers,
        step(
          'raft.configuration-used',
          'Only S4 stores the change: two of four cannot commit it.',
          '只有 S4 保存了这次变更，四台中只有两台，无法提交。',
        ),
        'raft.change-refused-busy',
      ],
    },
    'raft-joint': {
      stepsBefore: [
        'raft.catch-up',
        'raft.joint',
        step('raft.commit', { form: 'joint' }),
        'raft.configuration-used',
        'raft.removed',
        'raft.leader',
      ],
      steps: [
        step('action.partition', 'S4 and S5 are cut off.', 'S4 和 S5 被隔开。'),
        'raft.joint-used',
        'raft.quorum-lost',
        'raft.pre-election',
        step('raft.pre-election', { form: 'again' }),
      ],
    },
    'raft-transfer': {
      steps: [
        'action.crash',
        'raft.election',
        'lost.receiver-down',
        'raft.vote',
        'raft.leader',
        'raft.follow',
        'raft.commit',
      ],
      stepsBefore: ['raft.timeout-now-sent', 'raft.election', 'raft.vote', 'raft.leader', 'raft.follow'],
    },
    'raft-bug-2015': {
      stepsBefore: [
        newMembers,
        'raft.leader',
        'raft.change-refused-term',
        'raft.leader',
        'raft.commit',
        'raft.truncate',
      ],
      steps: [
        newMembers,
        'raft.leader',
        step(
          'raft.configuration',
          '{node} does not know of that change, and makes its own: {voters}.',
          '{node} 不知道那次变更，自己又把成员改为 {voters}。',
          'A majority of these members need not overlap with a majority of those of S1.',
          '这组成员的多数派，与 S1 那组的多数派可以毫无交集。',
        ),
        'raft.commit',
        'raft.leader',
        'check.raft.state-machine-safety',
      ],
    },
    'raft-snapshot': {
      stepsBefore: [
        'action.restart',
        'raft.append-refused-gap',
        'raft.snapshot-needed',
        'raft.snapshot-chunk',
        'raft.snapshot-installed',
        'raft.snapshot-sent',
      ],
      steps: [
        'action.restart',
        'raft.append-refused-gap',
        'raft.back-up',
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
        'action.partition',
        'raft.leader',
        'client.ok',
        'raft.read-index',
        'raft.quorum-lost',
        'raft.read-refused',
      ],
      steps: ['action.partition', 'raft.leader', 'client.ok', 'raft.read-lease', step('client.ok', { node: 'C1' })],
    },
    'raft-retry': {
      stepsBefore: ['client.invoke', 'kv.set', 'lost.cut', 'client.retry', 'kv.duplicate', 'client.ok'],
      steps: ['client.invoke', 'kv.set', 'lost.cut', 'client.retry', 'kv.cas-refused', 'client.fail'],
    },
    'raft-backbone': {
      stepsBefore: [
        'action.cut',
        'lost.cut',
        'raft.commit',
        'link-state.spf-longer',
        'raft.append-refused-gap',
        step('raft.append', { node: 'SNVA' }),
      ],
      steps: [
        'action.cut',
        'lost.cut',
        'raft.pre-election',
        'raft.vote-refused-leader',
        'link-state.spf-longer',
        'raft.concede',
      ],
    },
    'raft-chaos': {
      stepsBefore: ['client.redirected', 'raft.propose', 'raft.append', 'raft.commit', 'raft.read', 'client.ok'],
      steps: [
        'action.crash',
        'raft.election',
        'raft.vote',
        'raft.leader',
        'client.retry',
        'client.redirected',
        'client.ok',
      ],
    },
    'raft-lease-chaos': {
      stepsBefore: ['client.invoke', 'raft.read-lease', 'client.ok', 'raft.transfer', 'raft.leader', 'raft.read-lease'],
      steps: ['client.invoke', 'raft.read-index', 'raft.read', 'client.ok'],
    },
    'raft-small': {
      stepsBefore: ['raft.election', 'raft.vote', 'raft.leader', 'raft.follow', 'raft.commit', 'raft.commit-learned'],
      steps: [
        'action.cut',
        step('raft.recover', 'S1 restarts, and has forgotten its vote for S2.', 'S1 重启，忘了自己已投票给 S2。'),
        'raft.election',
        'raft.leader',
        step(
          'raft.vote',
          'S1 votes again in term {term}, now for {for}.',
          'S1 在任期 {term} 又投了一票，这次投给 {for}。',
        ),
        step(
          'raft.leader',
          '{node} has a majority too: term {term} has two leaders.',
          '{node} 也得到多数票，任期 {term} 出现了两个领导者。',
        ),
      ],
    },
  }),
};
