import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** Ongaro and Ousterhout (2014), sections 5.3, 5.4.1 and 5.4.2. */
export const whatSurvives: CourseLesson = {
  id: 'what-survives',
  scenario: 'raft-leader-crash',
  title: { en: 'Raft’s log: does a committed entry survive?', zh: 'Raft 日志：已提交的条目会丢吗？' },
  steps: [
    {
      when: { note: 'raft.propose', after: 8 * MILLISECOND },
      view: { kind: 'logs', mark: 2 },
      says: {
        en: 'In Raft, each server keeps a log: the clients’ requests in order, one entry each. A leader is elected for a term, and begins with an empty entry. Each box is an entry, and its colour is its term. The leader {node} has added entry {index}, which the others do not have yet.',
        zh: '在 Raft 里，每台服务器都有一份“日志”，按顺序记录客户端的请求，一个请求一个“条目”。每位领导者有自己的“任期”，上任时先写一个空条目。图中每个方格是一个条目，颜色表示它的任期。领导者 {node} 写入了第 {index} 个条目，其他服务器还没有。',
      },
    },
    {
      when: { note: 'raft.append', facts: [{ kind: 'number', name: 'lastIndex', from: 2 }] },
      says: {
        en: '{node} stores entry {last} as well, and tells the leader.',
        zh: '{node} 也保存了第 {last} 个条目，并回复领导者。',
      },
    },
    {
      when: { note: 'raft.commit', facts: [{ kind: 'number', name: 'commitIndex', from: 2 }] },
      says: {
        en: 'The leader now knows that {count} of {servers} servers have entry {index}, more than half, and it added the entry in its current term. Such an entry is committed: the client may be told that it is safe.',
        zh: '领导者现在得知，{servers} 台服务器中有 {count} 台有了第 {index} 个条目，超过半数，而且它是领导者在当前任期添加的。这样的条目就是“已提交”的，可以告诉客户端写入成功了。',
      },
    },
    {
      says: {
        en: 'Act now, with one crash, so that another server takes over.',
        zh: '现在就让一台服务器崩溃，使另一台接任领导者。',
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
      when: { note: 'raft.election', after: 8 * MILLISECOND },
      says: {
        en: 'The leader has crashed, and {node} asks for votes. Will the server that wins have entry 2?',
        zh: '领导者崩溃了，{node} 开始请求投票。当选的服务器会有第 2 个条目吗？',
      },
      question: {
        choices: [
          {
            says: { en: 'Yes', zh: '有' },
            facts: [{ kind: 'notes', note: 'raft.vote', slots: { lastLogIndex: 2 }, from: 2 }],
          },
          {
            says: { en: 'No, it was lost in the crash', zh: '没有，它随着崩溃丢了' },
            facts: [{ kind: 'notes', note: 'raft.vote', slots: { lastLogIndex: 1 }, from: 2 }],
          },
        ],
        reveal: { note: 'raft.leader' },
        explains: {
          en: 'A majority has the entry, and none of them votes for a candidate without it.',
          zh: '过半的服务器有这个条目，它们都不会把票投给缺了它的候选者。',
        },
      },
    },
    {
      says: {
        en: 'A server votes only for a candidate whose log is at least as up to date as its own. (This run’s client asks only S1, so its later writes fail: the red band on the timeline.)',
        zh: '服务器只把票投给日志至少和自己一样新的候选者。（这次运行的客户端只找 S1，所以它后来的写入都会失败，也就是时间轴上的红色一段。）',
      },
    },
    {
      says: {
        en: 'Before the election, a majority had the entry and nobody had one of a later term, and a winner needs a majority of votes. So the new leader {node} must have it.',
        zh: '选举之前，过半服务器有这个条目，谁也没有任期更新的条目，当选又需要过半的票，所以新的领导者 {node} 一定有它。',
      },
    },
    {
      when: { note: 'raft.commit' },
      says: {
        en: '{node} continues the old leader’s log. In short: once a majority has an entry of the leader’s current term, it is committed with all before it, and never lost. For an entry of an older term, a majority alone is not enough.',
        zh: '{node} 接着旧领导者的日志继续写。小结：当前任期的条目复制到多数派，就连同它之前的条目一起提交，再也不会丢。旧任期的条目光有多数派还不够。',
      },
    },
  ],
};
