import { SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { registryScenario } from './consul-build.ts';
import { zookeeperScenario } from './zookeeper-build.ts';

/** One holder is stopped, the next one is killed. */
export const zookeeperStop = zookeeperScenario({
  id: 'coordination-zookeeper-stop',
  text: {
    en: {
      title: 'ZooKeeper closeSession: a stop frees the lock at once',
      watch:
        'At 5 s the holder A is stopped. It closes its session, and B has the lock within milliseconds. At 8 s B is killed: its session stays open, so C waits for the session timeout.',
      try: 'Raise the session timeout to 30 s. The stop is as quick as before, and the crash blocks the lock for 28 s instead of 8 s.',
    },
    zh: {
      title: 'ZooKeeper closeSession：正常停止，锁立即释放',
      watch:
        '5 s 时，持锁的 A 正常停止并关闭会话，B 几毫秒后就拿到锁。8 s 时，B 被强行终止，会话没有关闭，C 只能等它超时。',
      try: '把会话超时调到 30 s。正常停止照样快，崩溃后锁被占住的时间却从 8 s 变成 28 s。',
    },
  },
  suggestion: { set: { sessionTimeout: 30 * SECOND }, expect: [noted('zookeeper.expired', { timeout: 30 })] },
  clients: ['A', 'B', 'C'],
  config: { recipe: 'lock', begins: [1.2 * SECOND, 1.6 * SECOND, 2 * SECOND] },
  parameters: ['sessionTimeout', 'tickTime'],
  interventions: [
    happens('stop', 5 * SECOND, { kind: 'stop', node: 'A' }),
    happens('kill', 8 * SECOND, { kind: 'crash', node: 'B', disk: 'kept' }),
  ],
  horizon: 60 * SECOND,
  opening: { time: 4.5 * SECOND, speed: 1 },
});

/** Both instances go down once: one leaves, the other one is killed. */
export const consulStop = registryScenario({
  id: 'coordination-consul-leave',
  text: {
    en: {
      title: 'Consul leave: a stop needs no failure detection',
      watch:
        'At 4 s the holder db1 is stopped: it releases the lock and leaves, so db2 takes over at once. db1 returns at 8 s. At 12 s db2 is killed: lookups return it until gossip declares it dead, and db1 then waits for the lock-delay.',
      try: 'Set the lock-delay to 0. The lock is still blocked after the crash, for as long as gossip needs to detect it.',
    },
    zh: {
      title: 'Consul leave：正常停止不必等故障检测',
      watch:
        '4 s 时，持锁的 db1 正常停止，释放锁并退出集群，db2 立即接手。db1 在 8 s 时回来。12 s 时，db2 被强行终止：gossip 判定它失效之前，查询仍会返回它；之后 db1 还要等完 lock-delay。',
      try: '把 lock-delay 设为 0。崩溃之后锁仍被占住，直到 gossip 发现故障。',
    },
  },
  suggestion: { set: { lockDelay: 0 }, expect: ['done < before'] },
  readers: ['app'],
  instances: ['db1', 'db2'],
  config: { lock: 'primary', check: 'ttl' },
  parameters: ['lockDelay', 'sessionTtl', { sets: [{ protocol: 'gossip', config: 'probeInterval' }] }],
  interventions: [
    happens('stop', 4 * SECOND, { kind: 'stop', node: 'db1' }),
    happens('return', 8 * SECOND, { kind: 'restart', node: 'db1' }),
    happens('kill', 12 * SECOND, { kind: 'crash', node: 'db2', disk: 'kept' }),
  ],
  horizon: 60 * SECOND,
  opening: { time: 3.5 * SECOND, speed: 1 },
});
