import { SECOND } from '../../../core/model/time.ts';
import { happens, partition } from '../../shared/scenarios/builder.ts';
import { firstOf, noted } from '../../shared/scenarios/question.ts';
import { registryScenario } from './consul-build.ts';

/** Two instances compete for the lock, and its holder loses power. */
export const lockDelay = registryScenario({
  id: 'coordination-lock-delay',
  text: {
    en: {
      title: 'Consul: lock-delay after the holder dies',
      watch:
        'db1 and db2 compete for a lock. At 8 s the holder db1 loses power. Once the others have declared it dead, the lock stays closed for at least 5 s more: the lock-delay.',
      try: 'db2 takes over the lock. If db1 returns and db2 is cut off, does the lock-delay prevent two holders?',
    },
    zh: {
      title: 'Consul：持锁者停机后的 lock-delay',
      watch:
        'db1 和 db2 争一把锁。8 s 时，持有者 db1 断电。其他节点判定它失效后，锁至少还要再封锁 5 s，这段时间叫 lock-delay。',
      try: 'db2 接手了锁。如果 db1 回来，db2 却被隔开，lock-delay 能避免出现两个持锁者吗？',
    },
  },
  suggestion: {
    label: { en: 'Restart db1, cut db2 off', zh: '重启 db1，隔开 db2' },
    at: 20 * SECOND,
    do: [{ kind: 'restart', node: 'db1' }, partition(['S1-db2', 'S2-db2', 'S3-db2', 'db1-db2'])],
    answer: {
      en: 'No. It only makes db1 wait: {lockedMs} after the cut db1 gets the lock, while db2 has heard nothing and believes that it still holds it.',
      zh: '不能，它只是让 db1 多等一会儿：隔开 {lockedMs} 后 db1 拿到锁，而 db2 毫不知情，仍以为锁在自己手里。',
    },
    figures: [
      { name: 'holders', role: 'holder', label: { en: 'Lock holders', zh: '自认持锁的节点' } },
      firstOf('lockedMs', 'consul.lock', { node: 'db1' }),
    ],
    expect: ['holders = 2', noted('consul.delayed', { client: 'db1' })],
  },
  readers: [],
  instances: ['db1', 'db2'],
  config: { lock: 'primary', sessionTtl: 10 * SECOND, checkStatus: 'passing', lockDelay: 5 * SECOND },
  parameters: ['lockDelay', 'sessionTtl'],
  interventions: [happens('power', 8 * SECOND, { kind: 'crash', node: 'db1', disk: 'synced' })],
  horizon: 60 * SECOND,
  opening: { time: 5 * SECOND, speed: 1 },
});
