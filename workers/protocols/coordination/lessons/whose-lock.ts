import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { SECOND } from '../../../core/model/time.ts';

/** The lock without a herd effect, from Hunt et al., "ZooKeeper: wait-free coordination" (2010), section 2.4. */
export const whoseLock: CourseLesson = {
  id: 'whose-lock',
  scenario: 'coordination-lock',
  title: { en: 'ZooKeeper: who holds the lock?', zh: 'ZooKeeper：锁在谁手里？' },
  steps: [
    {
      when: { note: 'zookeeper.connected' },
      says: {
        en: 'ZooKeeper’s servers S1 to S3 keep a lock for the programs A to D, of which one may hold it.',
        zh: 'ZooKeeper 的服务器 S1 到 S3 替程序 A 到 D 管理一把锁。',
      },
    },
    {
      view: { kind: 'queues', alone: true },
      when: { note: 'zookeeper.lock' },
      says: {
        en: 'To ask for the lock, a program creates a numbered znode, and the lowest number holds it.',
        zh: '想要锁，就创建一个带序号的 znode；序号最小的持有锁。',
      },
    },
    {
      when: { time: 3 * SECOND },
      says: {
        en: 'B, C and D line up behind A: how many of them are woken when A releases the lock?',
        zh: 'B、C、D 排在 A 后面：A 释放锁时，它们中有几个会被唤醒？',
      },
      question: {
        choices: [
          { says: { en: 'None', zh: '没有' }, facts: [{ kind: 'notes', note: 'zookeeper.told', to: 0 }] },
          { says: { en: 'One', zh: '一个' }, facts: [{ kind: 'notes', note: 'zookeeper.told', from: 1, to: 1 }] },
          { says: { en: 'All three', zh: '三个都会' }, facts: [{ kind: 'notes', note: 'zookeeper.told', from: 3 }] },
        ],
        reveal: { note: 'zookeeper.lock' },
        explains: {
          en: 'Each watches only the znode just ahead of its own, so only {node} wakes up.',
          zh: '每个程序只监视排在自己前面的那个 znode，所以只有 {node} 被唤醒。',
        },
      },
    },
    {
      says: {
        en: 'With one crash, make ZooKeeper take the lock from B before B releases it.',
        zh: '让一个节点崩溃，使 ZooKeeper 在 B 释放锁之前就把锁收回。',
      },
      do: [{ kind: 'crash', node: 'B' }],
      task: {
        goal: [
          { kind: 'notes', note: 'zookeeper.expired', slots: { client: 'B' }, from: 1 },
          // If B has released the lock by itself, it has none to lose.
          { kind: 'notes', note: 'zookeeper.unlock', slots: { node: 'B' }, to: 0 },
        ],
        missed: [
          {
            en: 'The session of B does not expire. It expires only when ZooKeeper hears nothing from B.',
            zh: 'B 的会话没有过期。ZooKeeper 收不到 B 的消息，会话才会过期。',
          },
          {
            en: 'B has released the lock by itself.',
            zh: 'B 已经自己释放了锁。',
          },
        ],
        allow: [{ kind: 'action', action: 'crash', max: 1 }],
      },
    },
    {
      when: { time: 12 * SECOND },
      says: {
        en: 'B has crashed, and the whole line waits until its session expires.',
        zh: 'B 崩溃了，排在后面的程序都要等到它的会话过期。',
      },
    },
    {
      when: { note: 'zookeeper.expired' },
      says: {
        en: 'After {timeout} s of silence the session of {client} expires, and its znode will be deleted.',
        zh: '{timeout} s 没有收到 {client} 的心跳，会话过期，它的 znode 即将被删除。',
      },
    },
    {
      // A fixed time, at which the slider changes the picture.
      when: { at: { time: 19 * SECOND, done: 0, order: 0 } },
      says: {
        en: 'In short: a znode ends with its session, so even a crashed holder passes the lock on.',
        zh: '小结：znode 随会话一起消失，所以持有者即使崩溃，锁也会传给下一个。',
      },
    },
  ],
};
