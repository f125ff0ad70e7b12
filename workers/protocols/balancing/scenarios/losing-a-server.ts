import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { figure, noted } from '../../shared/scenarios/question.ts';
import { balanceScenario, lastPolicy, randomLoad } from './build.ts';

/** Compares how many keys move under different hashing policies when a server crashes. */
export const losingAServer = balanceScenario({
  id: 'balance-losing-a-server',
  text: {
    en: {
      title: 'Consistent hashing: a server dies',
      watch:
        'The hash of a request’s key picks its server. On a hash ring, that is the next server after the hash. S3 crashes at 1 s.',
      try: 'S3 crashes. Which moves fewer keys: a hash ring, or source hash, which divides by the number of servers?',
    },
    zh: {
      title: '一致性哈希：一台服务器停机',
      watch:
        '请求的键经过哈希后决定服务器：哈希环选哈希值之后的第一台，源哈希用哈希值对服务器台数取模。S3 在 1 s 时崩溃。',
      try: 'S3 崩溃了。哈希环和对服务器数取模的源哈希，哪种迁移的键更少？',
    },
  },
  suggestion: {
    compares: true,
    answer: {
      en: 'The ring: {before.keysMoved} keys instead of {keysMoved}. It moves only S3’s keys, while a new divisor reshuffles most of the others too.',
      zh: '哈希环：只迁移 {before.keysMoved} 个键，取模要迁移 {keysMoved} 个。环上只有 S3 的键要动；取模的除数一变，其他键也大多换了位置。',
    },
    figures: [figure('keysMoved', 'Keys moved', '迁移的键'), lastPolicy],
    expect: [
      'keysMoved > 2 * before',
      'policy = source-hash',
      'before.policy = ring-hash',
      noted('balance.down', { target: 'S3' }),
    ],
  },
  clients: 3,
  servers: 5,
  config: {
    policy: 'ring-hash',
    rate: 200,
    ...randomLoad,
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
