import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { balanceScenario } from './build.ts';

/** Compares how many keys move under different hashing policies when a server crashes. */
export const losingAServer = balanceScenario({
  id: 'balance-losing-a-server',
  text: {
    en: {
      title: 'Consistent hashing: few keys move when a server dies',
      watch:
        'S3 crashes at 1 s, and health checks detect it. On the hash ring (A) only the keys of S3 move; with the hash modulo the number of servers (B) most keys move.',
      try: 'Set the policy of B to Maglev before the crash: nearly as few keys move as on the ring.',
    },
    zh: {
      title: '一致性哈希：服务器宕机，只有少数键迁移',
      watch:
        'S3 在 1 s 崩溃，健康检查随后发现。在哈希环上（A），只有 S3 的键需要迁移；若用哈希值对服务器数取模（B），大多数键都要迁移。',
      try: '在崩溃之前把 B 的策略设为 Maglev：迁移的键几乎和哈希环一样少。',
    },
  },
  suggestion: { in: 'B', set: { policy: 'maglev' }, expect: ['keysMoved < 0.4 * before'] },
  clients: 3,
  servers: 5,
  config: {
    policy: 'ring-hash',
    rate: 200,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 10 * MILLISECOND,
    keys: 100,
    tableSize: 1009,
    healthInterval: 100 * MILLISECOND,
    unhealthyAfter: 2,
    timeout: SECOND,
  },
  more: ['keys', 'tableSize', 'virtualNodes', 'loadBound', 'healthInterval', 'unhealthyAfter'],
  interventions: [happens('down', SECOND, { kind: 'crash', node: 'S3' })],
  horizon: 10 * SECOND,
  opening: { time: SECOND - 50 * MILLISECOND, speed: 0.05, select: 'LB', beside: { policy: 'source-hash' } },
});
