import { SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { zookeeperScenario } from './zookeeper-build.ts';

/** Four programs want the same lock, one after the other. */
export const lock = zookeeperScenario({
  id: 'coordination-lock',
  text: {
    en: {
      title: 'ZooKeeper: clients queue for a lock',
      watch:
        'Each program creates an ephemeral sequential node, and the lowest number holds the lock. The others each watch the node just before their own, so a release wakes only one.',
      try: 'Crash the program that has the lock. Its node stays until its session has ended; only then does the next one get the lock.',
    },
    zh: {
      title: 'ZooKeeper：客户端排队等锁',
      watch: '每个程序创建一个临时顺序节点，序号最小的持有锁。其余的只监视自己前面那个节点，所以每次释放只唤醒一个。',
      try: '让持有锁的程序崩溃。它的节点要等会话结束才消失，之后下一个才拿到锁。',
    },
  },
  suggestion: {
    at: 5.5 * SECOND,
    do: [{ kind: 'crash', node: 'A' }],
    expect: ['sessionsExpired >= 1', noted('zookeeper.lock', { node: 'B' })],
  },
  clients: ['A', 'B', 'C', 'D'],
  storage: 'storage',
  config: {
    recipe: 'lock',
    begins: [1.2 * SECOND, 1.6 * SECOND, 2 * SECOND, 2.4 * SECOND],
    keeps: [6 * SECOND],
    rests: [4 * SECOND],
  },
  parameters: ['sessionTimeout', 'keeps', 'rests', 'watches', 'fencing'],
  horizon: 60 * SECOND,
  opening: { time: 5.5 * SECOND, speed: 1, select: 'S3' },
});
