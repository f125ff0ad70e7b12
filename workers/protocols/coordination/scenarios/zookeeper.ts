import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { lock } from './lock.ts';
import { zookeeperScenario } from './zookeeper-build.ts';

const begins = [1.2 * SECOND, 1.6 * SECOND, 2 * SECOND, 2.4 * SECOND];

/** Everybody watches the whole line, and is woken for nothing. */
const herd = zookeeperScenario({
  id: 'coordination-herd',
  text: {
    en: {
      title: 'ZooKeeper: one lock wakes the whole herd',
      watch:
        'Every waiting program watches the whole queue. Each release notifies all of them, and all read the queue again, although only one can get the lock.',
      try: 'Count the programs that a release wakes. Then let each watch only the one before it, and count again.',
    },
    zh: {
      title: 'ZooKeeper：一把锁引发惊群',
      watch: '排队的程序都监视整个队列。每次释放锁，所有程序都收到通知并重读队列，而能拿到锁的只有一个。',
      try: '数一数一次释放唤醒了几个程序。再改成只监视前一个，重新数一遍。',
    },
  },
  suggestion: {
    label: { en: 'Watch only the one before', zh: '只监视前一个' },
    set: { watches: 'before' },
    expect: ['done < before'],
  },
  clients: ['A', 'B', 'C', 'D', 'E', 'F'],
  config: { recipe: 'lock', begins: [...begins, 2.8 * SECOND, 3.2 * SECOND], keeps: [4 * SECOND], watches: 'all' },
  parameters: ['watches', 'keeps', 'rests', 'sessionTimeout'],
  horizon: 40 * SECOND,
  opening: { time: 5.15 * SECOND, speed: 0.02 },
});

/** A program dies, and its node goes only when its session is over. */
const session = zookeeperScenario({
  id: 'coordination-session',
  text: {
    en: {
      title: 'ZooKeeper: a session expires',
      watch:
        'A crashes at 5 s while holding the lock. ZooKeeper cannot tell a crashed client from a slow one, so A’s node stays until its session expires. Then B is notified.',
      try: 'Shorten the session timeout. The lock is free sooner, but a few seconds without contact would now end the session of a program that is alive.',
    },
    zh: {
      title: 'ZooKeeper：会话过期',
      watch: 'A 在 5 s 时持锁崩溃。ZooKeeper 无法区分崩溃和缓慢，所以 A 的节点要保留到会话过期，那时 B 才收到通知。',
      try: '缩短会话超时。锁会更早空出来，但只要失联几秒，正常运行的程序也会失去会话。',
    },
  },
  suggestion: {
    set: { sessionTimeout: 4 * SECOND },
    at: 5 * SECOND,
    expect: [noted('zookeeper.expired', { ends: 8 })],
  },
  clients: ['A', 'B', 'C'],
  config: { recipe: 'lock', begins },
  parameters: ['sessionTimeout', 'tickTime'],
  interventions: [happens('crash', 5 * SECOND, { kind: 'crash', node: 'A', disk: 'synced' })],
  horizon: 40 * SECOND,
  opening: { time: 14.5 * SECOND, speed: 1 },
});

/** Programs choose one of them in the same way in which they wait for a lock. */
const leader = zookeeperScenario({
  id: 'coordination-leader',
  text: {
    en: {
      title: 'ZooKeeper: clients elect a leader',
      watch:
        'The program with the lowest sequence number leads. A loses power at 6 s; when its session expires, its node is deleted and the next in the queue takes over.',
      try: 'Once B leads, crash the leader of the ZooKeeper servers. The programs keep their leader, because their sessions survive.',
    },
    zh: {
      title: 'ZooKeeper：客户端选主',
      watch: '序号最小的程序是领导者。A 在 6 s 时断电；会话过期后，它的节点被删除，由队列里的下一个接任。',
      try: '等 B 接任后，让 ZooKeeper 服务器中的领导者崩溃。各程序选出的领导者不变，因为它们的会话仍然有效。',
    },
  },
  suggestion: {
    at: 18 * SECOND,
    do: [{ kind: 'crash', node: 'S3' }],
    expect: [noted('zookeeper.leads'), 'sessionsExpired = before'],
  },
  clients: ['A', 'B', 'C'],
  config: { recipe: 'leader', path: '/election', begins },
  parameters: ['sessionTimeout', 'tickTime'],
  interventions: [happens('power', 6 * SECOND, { kind: 'crash', node: 'A', disk: 'synced' })],
  horizon: 40 * SECOND,
  opening: { time: 14.5 * SECOND, speed: 1 },
});

/** A program that stood still does not know that it has lost the lock. */
const asleep = zookeeperScenario({
  id: 'coordination-fencing',
  text: {
    en: {
      title: 'ZooKeeper: a fencing token stops a paused holder',
      watch:
        'A pauses for 14 s while holding the lock. Its session expires and B gets the lock. When A resumes and writes, the storage rejects its outdated fencing token.',
      try: 'Turn off “fencing”: at 19 s A now overwrites B’s data, and the lock cannot prevent it.',
    },
    zh: {
      title: 'ZooKeeper：fencing token 挡住停顿过的持锁者',
      watch: 'A 持锁停顿了 14 s，会话过期，锁归了 B。A 恢复后继续写入，存储因它的隔离令牌（fencing token）过旧而拒绝。',
      try: '关掉“fencing”：到 19 s，A 会覆盖 B 写的内容，单靠锁防不住。',
    },
  },
  suggestion: {
    set: { fencing: false },
    expect: [noted('zookeeper.fenced', {}, { to: 0 }), { kind: 'check', invariant: 'zookeeper.token', violated: true }],
  },
  clients: ['A', 'B', 'C'],
  storage: 'storage',
  config: { recipe: 'lock', begins },
  parameters: ['fencing', 'sessionTimeout', 'writeInterval'],
  workload: [{ time: 5 * SECOND, node: 'A', process: 'zookeeper', request: { kind: 'pause', time: 14 * SECOND } }],
  horizon: 40 * SECOND,
  opening: { time: 15.5 * SECOND, speed: 1, select: 'A' },
});

/** A server that is close answers at once, with what it has heard so far. */
const oldRead = zookeeperScenario({
  id: 'coordination-old-read',
  text: {
    en: {
      title: 'ZooKeeper: stale reads from an observer',
      watch:
        'The writer increments a counter every second. The reader, 150 ms away, reads from the nearby observer O and gets stale values. From 6.5 s on it calls sync first and gets the latest one.',
      try: 'Click “old values read” at the top left. Then let the reader call sync from the start: no value is old, but each read waits for the distant leader.',
    },
    zh: {
      title: 'ZooKeeper：从观察者读到旧数据',
      watch:
        'writer 每秒把计数器加一。reader 与它相隔 150 ms，从附近的观察者 O 读取，得到的是旧值。从 6.5 s 起，它先调用 sync，读到的就是最新值。',
      try: '点击左上角的“读到旧值”。再让 reader 从一开始就先调用 sync：不再有旧值，但每次读都要等远处的领导者。',
    },
  },
  suggestion: {
    set: { sync: true },
    expect: [{ kind: 'check', invariant: 'zookeeper.newest', violated: false }, 'delayMeanMs > before'],
  },
  clients: ['writer', 'reader'],
  observers: ['O'],
  far: ['reader', 'O'],
  config: { recipe: 'number', path: '/count', connectTo: ['S1', 'O'], begins: [1.2 * SECOND, 1.96 * SECOND] },
  parameters: ['sync', 'writeInterval'],
  interventions: [happens('sync', 6.5 * SECOND, { kind: 'configure', process: 'zookeeper', set: { sync: true } })],
  horizon: 20 * SECOND,
  opening: { time: 5.2 * SECOND, speed: 0.2 },
});

/** S3 is alone first, then with the reader. */
const aside = ['S1-S3', 'S2-S3', 'writer-S3'];
const moves = [
  happens('slow clock', 2 * SECOND, { kind: 'set-clock', node: 'S3', drift: -900_000 }),
  happens('apart', 3 * SECOND, { kind: 'partition', cuts: [...aside, 'reader-S3'].map((cut) => ({ link: cut })) }),
  happens('reader leaves', 6 * SECOND, {
    kind: 'partition',
    cuts: ['reader-S1', 'reader-S2'].map((cut) => ({ link: cut })),
  }),
  happens('reader arrives', 6 * SECOND, { kind: 'heal', links: ['reader-S3'] }),
  happens('whole', 12 * SECOND, { kind: 'heal', links: [...aside, 'reader-S1', 'reader-S2'] }),
];

/** Nobody may go back in time at a leader that others have left. */
const oldLeader = zookeeperScenario({
  id: 'coordination-old-leader',
  text: {
    en: {
      title: 'ZooKeeper: a client is refused by a deposed leader',
      watch:
        'At 3 s the leader S3 is cut off. Its clock is slow, so it stays leader long after S2 is elected. From 6 s to 12 s the reader can reach only S3, which refuses it: the reader has seen a later transaction.',
      try: 'Let the clock of S3 run normally. How soon does it notice that it has no followers?',
    },
    zh: {
      title: 'ZooKeeper：旧领导者拒绝客户端',
      watch:
        '3 s 时，领导者 S3 被隔离。它的时钟走得慢，S2 当选很久之后它仍未退位。6 s 到 12 s 之间 reader 只能连到 S3，却被拒绝，因为 reader 已见过较新的事务。',
      try: '让 S3 的时钟恢复正常。它多久才发现自己没有跟随者？',
    },
  },
  suggestion: {
    at: 9 * SECOND,
    do: [{ kind: 'set-clock', node: 'S3', drift: 0 }],
    expect: [noted('zookeeper.refuse', { node: 'S3', form: 'idle' })],
  },
  clients: ['writer', 'reader'],
  config: {
    recipe: 'number',
    path: '/count',
    connectTo: ['S1', 'S2'],
    begins: [600 * MILLISECOND],
    tickTime: 200 * MILLISECOND,
    sessionTimeout: SECOND,
    writeInterval: 200 * MILLISECOND,
  },
  parameters: ['writeInterval', 'sessionTimeout', 'tickTime', 'syncLimit'],
  interventions: moves,
  horizon: 20 * SECOND,
  opening: { time: 9 * SECOND, speed: 0.1 },
});

/** In the order in which they are learnt. */
export const zookeeperScenarios = [lock, herd, session, leader, asleep, oldRead, oldLeader];
