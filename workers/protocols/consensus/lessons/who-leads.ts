import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** Ongaro and Ousterhout, "In search of an understandable consensus algorithm" (2014), section 5.2. */
export const whoLeads: CourseLesson = {
  id: 'who-leads',
  scenario: 'raft-election',
  title: { en: 'Raft: who leads now?', zh: 'Raft：现在谁说了算？' },
  steps: [
    {
      view: { kind: 'network' },
      when: { note: 'raft.start', slots: { node: 'S5' }, after: 120 * MILLISECOND },
      says: {
        en: 'Raft needs a leader: each server waits a random time, which its ring counts down.',
        zh: 'Raft 需要一个领导者：每台服务器随机等待一段时间，圆环表示还要等多久。',
      },
    },
    {
      when: { note: 'raft.election', after: 3 * MILLISECOND },
      says: {
        en: 'The timer of {node} runs out first, so it asks for votes as the candidate of term {term}.',
        zh: '{node} 的定时器最先到期，于是它成为任期 {term} 的候选者，请求投票。',
      },
    },
    {
      when: { note: 'raft.vote', after: 3 * MILLISECOND },
      says: {
        en: 'Each server has one vote per term: how many does {for} need, counting its own?',
        zh: '每台服务器每个任期只有一票：算上自己的，{for} 要几票才能当选？',
      },
      question: {
        choices: [
          { says: '2', facts: [{ kind: 'notes', note: 'raft.leader', slots: { count: 2 }, from: 1 }] },
          { says: '3', facts: [{ kind: 'notes', note: 'raft.leader', slots: { count: 3 }, from: 1 }] },
          { says: '5', facts: [{ kind: 'notes', note: 'raft.leader', slots: { count: 5 }, from: 1 }] },
        ],
        reveal: { note: 'raft.leader' },
        explains: { en: 'A majority: more than half of all servers.', zh: '要“多数派”，也就是超过全部服务器的一半。' },
      },
    },
    {
      view: { kind: 'majorities' },
      says: {
        en: 'Two majorities would share a server, which votes only once, so a term has one leader at most.',
        zh: '两个多数派必有共同的服务器，而它只能投一票，所以一个任期最多一个领导者。',
      },
    },
    {
      when: { note: 'raft.heartbeat-sent', after: 3 * MILLISECOND },
      says: {
        en: '{node} keeps sending heartbeats, and each restarts the timer of the server that gets it.',
        zh: '{node} 不断发送心跳，收到心跳的服务器重新开始计时。',
      },
    },
    {
      says: {
        en: 'With one crash, make the servers elect another leader.',
        zh: '只让一台服务器崩溃，使集群选出新的领导者。',
      },
      do: [{ kind: 'crash', node: 'S4' }],
      task: {
        goal: [{ kind: 'notes', note: 'raft.leader', from: 1 }],
        missed: [
          {
            en: 'No new leader is elected. An election starts only when the heartbeats stop.',
            zh: '没有选出新领导者。心跳停了，才会发起选举。',
          },
        ],
        allow: [{ kind: 'action', action: 'crash', max: 1 }],
      },
    },
    {
      when: { note: 'raft.election', after: 3 * MILLISECOND },
      says: {
        en: 'The heartbeats have stopped, so the timer of {node} runs out, and term {term} begins.',
        zh: '心跳停了，{node} 的定时器到期，任期 {term} 开始。',
      },
    },
    {
      when: { note: 'raft.leader' },
      says: {
        en: '{node} leads now, since {count} votes of {servers} are enough.',
        zh: '{servers} 票中有 {count} 票就够了，{node} 成为新的领导者。',
      },
    },
    {
      says: {
        en: 'In short: no majority, no leader. Show it for good, with at most two more crashes.',
        zh: '小结：没有多数派就没有领导者。再让至多两台服务器崩溃，使集群无法选出领导者。',
      },
      do: [
        { kind: 'crash', node: 'S2' },
        { kind: 'crash', node: 'S5' },
      ],
      task: {
        goal: [
          { kind: 'roles', role: 'leader', to: 0 },
          // One more leader may be elected between the two crashes.
          { kind: 'notes', note: 'raft.leader', to: 1 },
        ],
        missed: [
          {
            en: 'A server still acts as leader at the end. The leader must go, and too few must remain to elect another.',
            zh: '到最后仍有服务器以领导者自居。既要让领导者下台，又要让剩下的服务器不够再选一个。',
          },
          {
            en: 'Leaders elected meanwhile: {count}. At most one may be.',
            zh: '这期间选出了 {count} 个领导者，最多只能有一个。',
          },
        ],
        allow: [{ kind: 'action', action: 'crash', max: 2 }],
      },
    },
  ],
};
