import type { Story } from '../../../core/model/presentation/story.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** Two servers, two servers and one: wherever somebody has crashed, nobody reaches three. */
const cuts = ['S1-S3', 'S1-S4', 'S1-S5', 'S2-S3', 'S2-S4', 'S2-S5', 'S3-S5', 'S4-S5'].map((link) => ({ link }));

/** Ongaro and Ousterhout, "In search of an understandable consensus algorithm" (2014), section 5.2. */
export const whoLeads: Story = {
  id: 'who-leads',
  scenario: 'raft-election',
  order: 3,
  title: { en: 'Who leads now?', zh: '现在谁说了算？' },
  steps: [
    {
      when: {
        note: 'raft.start',
        slots: { node: 'S5' },
        after: 120 * MILLISECOND,
        facts: [{ kind: 'roles', role: 'leader', count: 0 }],
      },
      says: {
        en: 'There are five servers and no leader. Each waits a random time; its ring shows how much is left.',
        zh: '五台服务器，没有领导者。每台先随机等待一段时间，圆环表示还要等多久。',
      },
    },
    {
      when: {
        note: 'raft.election',
        after: 3 * MILLISECOND,
        facts: [
          { kind: 'role', role: 'candidate' },
          { kind: 'underway', message: 'RequestVote' },
        ],
      },
      says: {
        en: 'The timer of <n>{node}</n> runs out first. It asks the others for their votes.',
        zh: '<n>{node}</n> 的定时器最先到期。它请其他服务器投票给自己。',
      },
    },
    {
      when: { note: 'raft.vote', after: 3 * MILLISECOND, facts: [{ kind: 'underway', message: 'RequestVoteReply' }] },
      says: {
        en: '<n>{node}</n> votes for <n>{for}</n>. Each server has one vote per term, and here the first to ask gets it.',
        zh: '<n>{node}</n> 把票投给 <n>{for}</n>。每台服务器每个任期只有一票，这里投给了最先请求的候选者。',
      },
    },
    {
      when: {
        note: 'raft.leader',
        facts: [
          { kind: 'role', role: 'leader' },
          { kind: 'roles', role: 'leader', count: 1 },
        ],
      },
      says: {
        en: '<n>{node}</n> has {count} of {servers} votes, its own among them. That is more than half: it is the leader.',
        zh: '<n>{node}</n> 得到 {servers} 票中的 {count} 票，包括它自己的。超过半数，它成为领导者。',
      },
    },
    {
      when: {
        note: 'raft.heartbeat-sent',
        after: 3 * MILLISECOND,
        facts: [
          { kind: 'role', role: 'leader' },
          { kind: 'underway', message: 'AppendEntries' },
        ],
      },
      says: {
        en: '<n>{node}</n> keeps sending heartbeats. Each one restarts the timer of the server that gets it.',
        zh: '<n>{node}</n> 不断发送心跳。收到心跳的服务器重新开始计时。',
      },
    },
    {
      says: { en: 'Crash the leader: click it, and choose Crash.', zh: '让领导者崩溃：点它，再选“崩溃”。' },
      task: { until: [{ kind: 'roles', role: 'leader', count: 0 }], actions: [{ kind: 'crash-role', role: 'leader' }] },
    },
    {
      when: {
        note: 'raft.election',
        after: 3 * MILLISECOND,
        facts: [
          { kind: 'role', role: 'candidate' },
          { kind: 'roles', role: 'leader', count: 0 },
        ],
      },
      says: {
        en: 'The heartbeats have stopped. The timer of <n>{node}</n> runs out, and it asks for votes.',
        zh: '心跳停了。<n>{node}</n> 的定时器到期，开始请求投票。',
      },
    },
    {
      when: { note: 'raft.leader', facts: [{ kind: 'role', role: 'leader' }] },
      says: {
        en: '<n>{node}</n> leads now. {count} votes of {servers} are enough, so the cluster survives the crash.',
        zh: '<n>{node}</n> 成为新的领导者。{servers} 票中有 {count} 票就够了，所以一台服务器崩溃后集群仍能工作。',
      },
    },
    {
      says: {
        en: 'Cut links until no side has a majority: no three servers may reach each other.',
        zh: '切断链路，直到哪一边都没有多数派：不能让三台服务器彼此连通。',
      },
      task: { until: [{ kind: 'majorities', count: 0 }], actions: [{ kind: 'partition', cuts }] },
    },
    {
      when: {
        note: 'raft.election',
        after: 3 * MILLISECOND,
        facts: [
          { kind: 'role', role: 'candidate' },
          { kind: 'majorities', count: 0 },
        ],
      },
      says: {
        en: '<n>{node}</n> asks for votes, and cannot get three. No leader can be elected until links are restored.',
        zh: '<n>{node}</n> 请求投票，却凑不齐三票。链路恢复之前，无法选出领导者。',
      },
    },
  ],
};
