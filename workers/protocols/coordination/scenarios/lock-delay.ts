import { SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { registryScenario } from './consul-build.ts';

/** Two instances want to be the one that works; the one that has the lock loses its power. */
export const lockDelay = registryScenario({
  id: 'coordination-lock-delay',
  text: {
    en: {
      title: 'A lock waits for its last holder',
      watch:
        'db1 and db2 compete for a lock. At 8 s the holder db1 loses power. Its session ends once gossip declares it dead; the lock-delay then keeps db2 waiting for at least 5 s more.',
      try: 'When db2 has the lock, restart db1 and cut db2 off. db2 does not learn that its session has ended, so in the end both believe that they have the lock.',
    },
    zh: {
      title: '锁要等上一个持有者',
      watch:
        'db1 和 db2 争一把锁。8 s 时，持有者 db1 断电。gossip 判定它失效后，会话结束；由于 lock-delay，db2 至少还要再等 5 s。',
      try: '等 db2 拿到锁后，重启 db1，再切断 db2 的所有链路。db2 不知道自己的会话已经结束，最终两者都认为自己持有锁。',
    },
  },
  readers: [],
  instances: ['db1', 'db2'],
  config: { lock: 'primary', sessionTtl: 4 * SECOND, lockDelay: 5 * SECOND },
  parameters: ['lockDelay', 'sessionTtl'],
  interventions: [happens('power', 8 * SECOND, { kind: 'crash', node: 'db1', disk: 'synced' })],
  horizon: 60 * SECOND,
  opening: { time: 5 * SECOND, speed: 1 },
});
