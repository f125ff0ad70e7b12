import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** Ongaro and Ousterhout, "In search of an understandable consensus algorithm" (2014), section 5.2. */
export const whoLeads: CourseLesson = {
  id: 'who-leads',
  scenario: 'raft-election',
  title: { en: 'Raft: who leads now?', zh: 'Raft：现在谁说了算？' },
  steps: [
    {
      when: { note: 'raft.start', slots: { node: 'S5' }, after: 120 * MILLISECOND },
      says: {
        en: 'Raft lets servers agree although some may fail. One of them, the leader, decides for all. These five have no leader yet. Each waits a random time; its ring shows how much is left.',
        zh: 'Raft 让一组服务器在部分成员出故障时仍能达成一致：由其中一台“领导者”替大家做决定。这五台还没有领导者，各自随机等待一段时间，圆环表示还要等多久。',
      },
    },
    {
      when: { note: 'raft.election', after: 3 * MILLISECOND },
      says: {
        en: 'The timer of {node} runs out first. It becomes a candidate: it asks the others for their votes. Each election has a number, its term; this is term {term}.',
        zh: '{node} 的定时器最先到期。它成为“候选者”，请其他服务器投票。每次选举都有一个编号，叫“任期”，这次是任期 {term}。',
      },
    },
    {
      when: { note: 'raft.vote', after: 3 * MILLISECOND },
      says: {
        en: '{node} votes for {for}. Each server has one vote per term. How many votes does {for} need, counting its own?',
        zh: '{node} 把票投给了 {for}。每台服务器每个任期只有一票。算上自己的那一票，{for} 要几票才能当选？',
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
      says: {
        en: '{node} has {count} of {servers} votes, and leads. Two majorities always share a server, and that server votes only once. So no term has two leaders.',
        zh: '{node} 得到 {servers} 票中的 {count} 票，成为领导者。任意两个多数派都有共同的成员，而它只能投一票，所以一个任期不会有两个领导者。',
      },
    },
    {
      when: { note: 'raft.heartbeat-sent', after: 3 * MILLISECOND },
      says: {
        en: '{node} keeps sending heartbeats: messages that say “I am still here”. Each one restarts the timer of the server that gets it.',
        zh: '{node} 不断发送“心跳”，告诉大家自己还在。收到心跳的服务器重新开始计时。',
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
        en: 'The leader has crashed, and the heartbeats have stopped. The timer of {node} runs out, and it asks for votes in term {term}.',
        zh: '领导者崩溃，心跳停了。{node} 的定时器到期，在任期 {term} 请求投票。',
      },
    },
    {
      when: { note: 'raft.leader' },
      says: {
        en: '{node} leads now. {count} votes of {servers} are enough, so the cluster survives the crash.',
        zh: '{node} 成为新的领导者。{servers} 票中有 {count} 票就够了，所以少一台服务器，集群照样工作。',
      },
    },
    {
      says: {
        en: 'Leave the cluster without a leader for good, with at most two more crashes.',
        zh: '最多再让两台服务器崩溃，使集群再也选不出领导者。',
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
    {
      when: { note: 'raft.election', after: 3 * MILLISECOND },
      says: {
        en: '{node} asks for votes, and cannot get three. In short: Raft elects a leader by majority whenever the heartbeats stop. Five servers survive two failures; after a third, they stop rather than disagree.',
        zh: '{node} 请求投票，却凑不齐三票。小结：心跳一停，Raft 就按多数派选出新的领导者。五台服务器能容忍两台故障；坏到第三台，集群宁可停下，也不会各行其是。',
      },
    },
  ],
};
