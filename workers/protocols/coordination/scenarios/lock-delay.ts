import { SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { registryScenario } from './consul-build.ts';

/** Two instances want to be the one that works; the one that has the lock loses its power. */
export const lockDelay = registryScenario({
  id: 'coordination-lock-delay',
  text: {
    en: {
      title: 'Consul: lock-delay after the holder dies',
      watch:
        'db1 and db2 compete for a lock. At 8 s the holder db1 loses power. Its session ends once gossip declares it dead; the lock-delay then keeps db2 waiting for at least 5 s more.',
      try: 'At 20 s, when db2 has the lock, restart db1 and cut db2 off. db2 lets go only when its connection has timed out, so from 30 s to 68 s both believe that they have the lock.',
    },
    zh: {
      title: 'Consul：持锁者宕机后的 lock-delay',
      watch:
        'db1 和 db2 争一把锁。8 s 时，持有者 db1 断电。gossip 判定它失效后，会话结束；由于 lock-delay，db2 至少还要再等 5 s。',
      try: '20 s 时 db2 已拿到锁，这时重启 db1，再切断 db2 的所有链路。db2 要等连接超时才放手，所以从 30 s 到 68 s，两者都认为自己持有锁。',
    },
  },
  suggestion: {
    label: { en: 'Restart db1, cut db2 off', zh: '重启 db1，隔开 db2' },
    at: 20 * SECOND,
    do: [
      { kind: 'restart', node: 'db1' },
      { kind: 'partition', cuts: ['S1-db2', 'S2-db2', 'S3-db2', 'db1-db2'].map((link) => ({ link })) },
    ],
    expect: [noted('consul.lock', { node: 'db1' })],
  },
  readers: [],
  instances: ['db1', 'db2'],
  config: { lock: 'primary', sessionTtl: 10 * SECOND, checkStatus: 'passing', lockDelay: 5 * SECOND },
  parameters: ['lockDelay', 'sessionTtl'],
  interventions: [happens('power', 8 * SECOND, { kind: 'crash', node: 'db1', disk: 'synced' })],
  horizon: 60 * SECOND,
  opening: { time: 5 * SECOND, speed: 1 },
});
