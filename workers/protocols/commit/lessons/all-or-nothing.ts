import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** Gray and Lamport, "Consensus on transaction commit" (2006), section 3. */
export const allOrNothing: CourseLesson = {
  id: 'all-or-nothing',
  scenario: 'commit-two-phase',
  title: { en: 'Two-phase commit: all or nothing?', zh: '两阶段提交：要么全做，要么全不做' },
  steps: [
    {
      when: { note: 'commit.begin', after: 5 * MILLISECOND },
      says: {
        en: 'Two-phase commit makes several databases carry out one change, a transaction, either all or none. TM is the coordinator. In phase one it asks the participants R1 to R3 whether they can do their part.',
        zh: '两阶段提交让几个数据库对同一次修改（一个“事务”）要么全做，要么全不做。TM 是“协调者”。第一阶段，它询问参与者 R1 到 R3 能否完成各自的部分。',
      },
    },
    {
      when: { note: 'commit.prepared', slots: { node: 'R3' }, after: 5 * MILLISECOND },
      says: {
        en: 'Each has saved its part and votes yes. It is now prepared: it may neither commit, which makes the change final, nor abort, which undoes it, until it hears the decision.',
        zh: '参与者都保存好自己的部分，投了赞成票，进入“已准备”状态。得知决定之前，它们既不能“提交”（让修改生效），也不能“中止”（撤销修改）。',
      },
    },
    {
      when: { note: 'commit.vote', slots: { heard: 3 } },
      says: {
        en: 'All votes are in, and phase two, the decision, is next. With one crash, leave all three participants stuck.',
        zh: '票已收齐，接下来是第二阶段：宣布决定。只让一个节点崩溃，使三个参与者全都卡住。',
      },
      do: [{ kind: 'crash', node: 'TM' }],
      task: {
        goal: [{ kind: 'roles', role: 'blocked', from: 3 }],
        missed: [
          {
            en: 'The three are never all blocked. A participant is blocked only while it runs and nobody tells it the decision.',
            zh: '三个参与者没有同时被阻塞。参与者还在运行，却没人告诉它决定，才会阻塞。',
          },
        ],
        allow: [{ kind: 'action', action: 'crash', max: 1 }],
      },
    },
    {
      when: { note: 'commit.ask', slots: { node: 'R1' }, after: 5 * MILLISECOND },
      says: {
        en: 'TM has crashed. R1 asks everybody, and will learn that R2 and R3 voted yes too. What does R1 do then?',
        zh: 'TM 崩溃了。R1 去问所有人，会得知 R2 和 R3 也投了赞成票。然后 R1 会怎么做？',
      },
      question: {
        choices: [
          { says: { en: 'It commits', zh: '提交' }, facts: [{ kind: 'role', role: 'committed', node: 'R1' }] },
          { says: { en: 'It aborts', zh: '中止' }, facts: [{ kind: 'role', role: 'aborted', node: 'R1' }] },
          { says: { en: 'It keeps waiting', zh: '继续等' }, facts: [{ kind: 'role', role: 'blocked', node: 'R1' }] },
        ],
        reveal: { time: 350 * MILLISECOND, note: 'commit.blocked', slots: { node: 'R1' } },
        explains: {
          en: 'R1 cannot know what TM has decided, so either guess could be wrong. R1 is blocked.',
          zh: 'R1 无法知道 TM 作了什么决定，怎么猜都可能错，只能“阻塞”。',
        },
      },
    },
    {
      says: {
        en: 'Only the coordinator can end the wait. Next, TM is restarted, and will look for a decision on its disk.',
        zh: '能结束等待的只有协调者。接下来重启 TM，它会到磁盘上查找自己作过的决定。',
      },
      do: [{ kind: 'restart', node: 'TM' }],
    },
    {
      when: { facts: [{ kind: 'roles', role: 'aborted', from: 4 }] },
      says: {
        en: 'TM finds no decision to commit, so all abort. In short: two-phase commit never lets the participants disagree, but if the coordinator crashes after their yes and before it has sent the decision, they are blocked until it is back.',
        zh: '磁盘上没有提交的决定，于是全部中止。小结：两阶段提交保证参与者的结果一致，但如果大家都投了赞成票、决定还没发出时协调者崩溃，就只能等它回来。',
      },
    },
  ],
};
