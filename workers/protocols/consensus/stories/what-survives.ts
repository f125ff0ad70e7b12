import type { Story } from '../../../core/model/presentation/story.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/**
 * Ongaro and Ousterhout (2014), sections 5.3 and 5.4.1: a majority has the entry, and no majority elects somebody
 * without it.
 */
export const whatSurvives: Story = {
  id: 'what-survives',
  scenario: 'raft-leader-crash',
  order: 4,
  title: { en: 'Why does a committed entry survive?', zh: '已提交的条目为什么不会丢？' },
  steps: [
    {
      when: {
        note: 'raft.propose',
        after: 8 * MILLISECOND,
        facts: [
          { kind: 'role', role: 'leader' },
          { kind: 'underway', message: 'AppendEntries' },
        ],
      },
      says: {
        en: 'The leader <n>{node}</n> has added a client’s request to its log as entry {index}. The others do not have it yet.',
        zh: '领导者 <n>{node}</n> 把客户端的请求写入日志，成为第 {index} 个条目。其他服务器还没有它。',
      },
    },
    {
      when: { note: 'raft.append', facts: [{ kind: 'number', name: 'lastIndex', from: 2 }] },
      says: {
        en: '<n>{node}</n> stores entry {last} as well, and tells the leader.',
        zh: '<n>{node}</n> 也保存了第 {last} 个条目，并回复领导者。',
      },
    },
    {
      when: {
        note: 'raft.commit',
        facts: [
          { kind: 'role', role: 'leader' },
          { kind: 'number', name: 'commitIndex', from: 2 },
        ],
      },
      says: {
        en: '{count} of {servers} servers have entry {index} now, more than half: it is committed.',
        zh: '{servers} 台服务器中有 {count} 台有了第 {index} 个条目，超过半数：它已提交。',
      },
    },
    {
      says: { en: 'Crash the leader. Is the entry lost?', zh: '让领导者崩溃。这个条目会丢吗？' },
      task: { until: [{ kind: 'roles', role: 'leader', count: 0 }], actions: [{ kind: 'crash-role', role: 'leader' }] },
    },
    {
      when: {
        note: 'raft.election',
        after: 8 * MILLISECOND,
        facts: [
          { kind: 'role', role: 'candidate' },
          { kind: 'underway', message: 'RequestVote' },
        ],
      },
      says: {
        en: '<n>{node}</n> is now a candidate. Its vote request says how up to date its log is.',
        zh: '<n>{node}</n> 成为候选者。它请求投票，并附上自己最后一个条目的索引和任期。',
      },
    },
    {
      when: { note: 'raft.vote', facts: [{ kind: 'number', name: 'lastIndex', from: 2 }] },
      says: {
        en: '<n>{node}</n> has the entry. It votes only for a server whose log is at least as up to date.',
        zh: '<n>{node}</n> 有这个条目。它只投给日志至少和自己一样新的服务器。',
      },
    },
    {
      when: {
        note: 'raft.leader',
        facts: [
          { kind: 'role', role: 'leader' },
          { kind: 'number', name: 'lastIndex', from: 2 },
        ],
      },
      says: {
        en: 'A majority has the entry, and a winner needs a majority of votes. So the new leader <n>{node}</n> must have it.',
        zh: '过半服务器有这个条目，当选又需要过半的票，所以缺少它的服务器无法当选。<n>{node}</n> 有这个条目。',
      },
    },
    {
      when: {
        note: 'raft.commit',
        facts: [
          { kind: 'role', role: 'leader' },
          { kind: 'number', name: 'commitIndex', from: 3 },
        ],
      },
      says: {
        en: '<n>{node}</n> continues the old leader’s log. No committed entry was lost.',
        zh: '<n>{node}</n> 接替旧领导者继续工作。已提交的内容一条也没少。',
      },
    },
  ],
};
