import type { Pseudocode } from '../../../core/model/presentation/pseudocode.ts';

/** The pseudocode that the page shows for Raft (Ongaro and Ousterhout 2014, figure 2). */
export const pseudocode: Pseudocode = {
  listings: [
    {
      title: { en: 'Leader election', zh: '领导者选举' },
      lines: [
        {
          code: {
            en: 'on timeout or when told: term += 1, ask for votes',
            zh: 'on 选举超时或收到指令: term += 1，请求投票',
          },
          notes: ['raft.election'],
          variables: { term: '{term}' },
        },
        { code: 'on RequestVote:' },
        {
          code: { en: '  if old term or voted for another: refuse', zh: '  if 任期过时或已投给别人: 拒绝' },
          notes: ['raft.vote-refused-term', 'raft.vote-refused-voted', 'raft.vote-refused-itself'],
          variables: { term: '{currentTerm}', votedFor: '<n>{votedFor}</n>' },
        },
        {
          code: { en: '  if own log is newer: refuse', zh: '  if 自己的日志比对方新: 拒绝' },
          notes: ['raft.vote-refused-log'],
          variables: { candidate: '<n>{for}</n>', lastTerm: '{lastTerm}', lastIndex: '{lastIndex}' },
        },
        {
          code: '  votedFor = candidate',
          notes: ['raft.vote', 'raft.vote-again'],
          variables: { candidate: '<n>{for}</n>', term: '{term}' },
        },
        {
          code: { en: 'on a reply: count the votes', zh: 'on 答复: 计票' },
          notes: ['raft.vote-received', 'raft.vote-denied'],
          variables: { votes: '{count}', majority: '{majority}' },
        },
        {
          code: { en: '  if a majority: become leader', zh: '  if 达到多数派: 成为领导者' },
          notes: ['raft.leader'],
          variables: { term: '{term}', votes: '{count}', majority: '{majority}' },
        },
        {
          code: { en: 'on a higher term: become follower', zh: 'on 更高的任期: 成为跟随者' },
          notes: ['raft.step-down', 'raft.give-up', 'raft.term'],
          variables: { term: '{term}' },
        },
      ],
    },
    {
      title: { en: 'Log replication', zh: '日志复制' },
      lines: [
        {
          code: { en: 'on a request: append it to the log', zh: 'on 请求: 追加到日志' },
          notes: ['raft.propose'],
          variables: { index: '{index}', term: '{term}' },
        },
        {
          code: { en: 'every heartbeat: send AppendEntries', zh: 'every 心跳: send AppendEntries' },
          notes: ['raft.heartbeat-sent'],
          variables: { term: '{term}' },
        },
        { code: { en: 'on AppendEntries or InstallSnapshot:', zh: 'on AppendEntries 或 InstallSnapshot:' } },
        {
          code: { en: '  if old term: refuse', zh: '  if 任期过时: 拒绝' },
          notes: ['raft.append-refused-term', 'raft.snapshot-refused-term'],
          variables: { leader: '<n>{leader}</n>', term: '{term}' },
        },
        {
          code: { en: '  reset the election timer', zh: '  重置选举计时器' },
          notes: ['raft.follow', 'raft.concede', 'raft.heartbeat'],
          variables: { leader: '<n>{leader}</n>', term: '{term}' },
        },
        {
          code: { en: '  if the logs mismatch: refuse', zh: '  if 前一条不符: 拒绝' },
          notes: ['raft.append-refused-gap', 'raft.append-refused-term-differs'],
          variables: { leader: '<n>{leader}</n>' },
        },
        {
          code: { en: '  delete conflicts, append', zh: '  删除冲突的条目，追加新条目' },
          notes: ['raft.append', 'raft.append-known', 'raft.truncate'],
          variables: { first: '{first}', last: '{last}' },
        },
        {
          code: { en: 'on a refusal: lower nextIndex', zh: 'on 被拒绝: 减小 nextIndex' },
          notes: ['raft.back-up'],
          variables: { follower: '<n>{from}</n>', nextIndex: '{nextIndex}' },
        },
        {
          code: { en: 'on success: update matchIndex', zh: 'on 成功: 更新 matchIndex' },
          notes: ['raft.matched', 'raft.answered'],
          variables: { follower: '<n>{from}</n>', matchIndex: '{index}' },
        },
        {
          code: {
            en: '  if a majority has entry i of this term: commit i',
            zh: '  if 多数派已有本任期的条目 i: 提交 i',
          },
          notes: ['raft.commit', 'raft.commit-waits'],
          variables: { i: '{index}', copies: '{count}', majority: '{majority}' },
        },
        {
          code: { en: 'apply committed entries in order', zh: '按顺序应用已提交的条目' },
          notes: ['raft.commit-learned', 'raft.apply'],
          variables: { index: '{index}' },
        },
      ],
    },
  ],
};
