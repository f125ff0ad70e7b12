import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';

/** The lock without a herd effect, from Hunt et al., "ZooKeeper: wait-free coordination" (2010), section 2.4. */
export const whoseLock: CourseLesson = {
  id: 'whose-lock',
  scenario: 'coordination-lock',
  title: { en: 'ZooKeeper: who holds the lock?', zh: 'ZooKeeper：锁在谁手里？' },
  steps: [
    {
      when: { note: 'zookeeper.connected' },
      says: {
        en: 'ZooKeeper keeps small records, the znodes, on the servers S1 to S3. The programs A to D use it for a lock: a right that only one may have at a time. Each first opens a session, which lasts while it keeps in touch.',
        zh: 'ZooKeeper 在服务器 S1 到 S3 上保存一些叫 znode 的小记录。程序 A 到 D 用它实现“锁”：同一时刻只能有一个程序持有。每个程序先建立“会话”，只要保持联系，会话就一直有效。',
      },
    },
    {
      when: { note: 'zookeeper.lock' },
      says: {
        en: 'To ask for the lock, a program creates a sequential znode: ZooKeeper gives it the next number. The lowest number holds the lock, and that is {node}.',
        zh: '想要锁，就创建一个“顺序 znode”，由 ZooKeeper 依次编号。编号最小的持有锁，现在是 {node}。',
      },
    },
    {
      when: { note: 'zookeeper.wait', slots: { node: 'D' } },
      says: {
        en: 'B, C and D wait. Each sets a watch: a request to be told when one znode changes. When A deletes its znode to release the lock, how many programs are told?',
        zh: 'B、C、D 在排队，各自设了一个 watch：某个 znode 一有变化就通知我。A 删除自己的 znode 来释放锁时，会有几个程序收到通知？',
      },
      question: {
        choices: [
          { says: { en: 'None', zh: '没有' }, facts: [{ kind: 'notes', note: 'zookeeper.told', to: 0 }] },
          { says: { en: 'One', zh: '一个' }, facts: [{ kind: 'notes', note: 'zookeeper.told', from: 1, to: 1 }] },
          { says: { en: 'All three', zh: '三个都会' }, facts: [{ kind: 'notes', note: 'zookeeper.told', from: 3 }] },
        ],
        reveal: { note: 'zookeeper.lock' },
        explains: {
          en: 'Each watches only the znode just before its own. So only {node} wakes up, and takes the lock.',
          zh: '每个程序只盯着排在自己前面的那个 znode，所以只有 {node} 被唤醒，拿到了锁。',
        },
      },
    },
    {
      says: {
        en: 'The znodes are ephemeral: they vanish when their session ends. B holds the lock now. With one crash, make ZooKeeper take it away before B releases it for the first time.',
        zh: '这些 znode 是“临时”的：会话一结束就消失。现在锁在 B 手里。让一个节点崩溃，使 ZooKeeper 在 B 第一次释放锁之前就把锁收回。',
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
      when: { note: 'zookeeper.expired' },
      says: {
        en: '{client} has been silent for more than {timeout} s, so the leader of the servers now proposes to expire its session. Since its crash, nobody has been able to use the lock.',
        zh: '{client} 已经超过 {timeout} 秒没有音讯，服务器中的领导者提议让它的会话过期。从它崩溃到现在，谁也用不了这把锁。',
      },
    },
    {
      when: { note: 'zookeeper.lock' },
      says: {
        en: '{node} has the lock. In short: ZooKeeper’s lock is a queue of ephemeral, sequential znodes. A release wakes one waiter, and a crashed holder loses the lock when its session expires.',
        zh: '{node} 拿到了锁。小结：ZooKeeper 的锁就是一队临时顺序 znode。释放时只唤醒一个等待者；持有者崩溃后，锁随会话过期而释放。',
      },
    },
  ],
};
