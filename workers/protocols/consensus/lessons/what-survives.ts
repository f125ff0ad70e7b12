import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';

const dropEntry = { kind: 'drop-message', message: 'AppendEntries' } as const;

/** Ongaro and Ousterhout (2014), sections 5.3, 5.4.1 and 5.4.2. */
export const whatSurvives: CourseLesson = {
  id: 'what-survives',
  scenario: 'raft-leader-crash',
  title: { en: 'Raft’s log: does a committed entry survive?', zh: 'Raft 日志：已提交的条目会丢吗？' },
  steps: [
    {
      when: { note: 'raft.propose', after: 8 * MILLISECOND },
      view: { kind: 'majorities', alone: true },
      says: {
        en: 'In Raft, the leader {node} adds a client’s request to its log, as entry {index}.',
        zh: '在 Raft 中，领导者 {node} 把客户端的请求写入日志，成为条目 {index}。',
      },
    },
    {
      do: [dropEntry, dropEntry],
      when: { facts: [{ kind: 'notes', note: 'raft.append', from: 2 }] },
      says: {
        en: 'The entry reaches two followers, and we drop it on its way to the other two.',
        zh: '两个跟随者保存了这个条目；发往另外两个跟随者的消息丢失了。',
      },
    },
    {
      when: { note: 'raft.commit', facts: [{ kind: 'number', name: 'commitIndex', from: 2 }] },
      says: {
        en: '{count} of {servers} are a majority, so the leader commits the entry and may tell the client.',
        zh: '{servers} 台中的 {count} 台已是多数派，于是领导者提交这个条目，可以应答客户端了。',
      },
    },
    {
      says: {
        en: 'Crash one server now, so that another one takes over as leader.',
        zh: '现在让一台服务器崩溃，使另一台接任领导者。',
      },
      do: [{ kind: 'crash', node: 'S1' }],
      task: {
        goal: [{ kind: 'notes', note: 'raft.leader', from: 1 }],
        deadline: 2 * SECOND,
        missed: [
          {
            en: 'No new leader is elected by 2 s. An election starts only when a server stops hearing from the leader.',
            zh: '到 2 s 还没有选出新领导者。服务器听不到领导者的消息，才会发起选举。',
          },
        ],
        allow: [{ kind: 'action', action: 'crash', max: 1 }],
      },
    },
    {
      when: { at: { time: 600 * MILLISECOND, done: 0, order: 0 } },
      do: [{ kind: 'request', node: 'S2', process: 'raft', request: { kind: 'campaign' } }],
      says: {
        en: 'S2, which lacks entry 2, will be first to ask for votes: will the next leader have the entry?',
        zh: '缺少条目 2 的 S2 将抢先请求投票：下一任领导者会有这个条目吗？',
      },
      question: {
        choices: [
          {
            says: { en: 'Yes', zh: '有' },
            facts: [{ kind: 'notes', note: 'raft.vote', slots: { lastLogIndex: 2 }, from: 2 }],
          },
          {
            says: { en: 'No, it was lost in the crash', zh: '没有，已随领导者崩溃而丢失' },
            facts: [{ kind: 'notes', note: 'raft.vote', slots: { lastLogIndex: 1 }, from: 2 }],
          },
        ],
        reveal: { note: 'raft.leader' },
        explains: {
          en: 'S2 loses, and the winner is {node}, which has it.',
          zh: 'S2 落选了，当选的 {node} 有这个条目。',
        },
      },
    },
    {
      when: { at: { time: 640 * MILLISECOND, done: 0, order: 0 } },
      says: {
        en: 'Back at S2’s attempt: the servers that have the entry refuse their votes, and two are too few.',
        zh: '回看 S2 的竞选：有这个条目的服务器都拒绝投票，两票不够。',
      },
    },
    {
      when: { note: 'raft.leader' },
      says: {
        en: 'The holders and the voters of a winner are both majorities, so they share a server.',
        zh: '保存条目的是多数派，给当选者投票的也是多数派，两者必有共同的服务器。',
      },
    },
    {
      // The last follower has just got the entry, so a longer timeout leaves the new leader visibly behind.
      when: { at: { time: 768 * MILLISECOND, done: 0, order: 0 } },
      says: {
        en: 'In short: a new leader has every committed entry, and shares it.',
        zh: '小结：新的领导者一定有全部已提交的条目，并把它们补给其他服务器。',
      },
    },
  ],
};
