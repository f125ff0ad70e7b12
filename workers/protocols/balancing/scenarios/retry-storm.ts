import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { balanceScenario } from './build.ts';

/** Overload causes timeouts, and the retries after those timeouts keep the servers overloaded. */
export const retryStorm = balanceScenario({
  id: 'balance-retry-storm',
  text: {
    en: {
      title: 'Retry storm: a retry budget ends it',
      watch:
        'S3 is down from 1 s to 4 s, and requests that time out are retried. Run A limits retries to a fifth of the requests in flight, so the queues clear once S3 is back. Run B allows fifty times as many, and its servers stay busy with requests that have already timed out.',
      try: 'Give B a retry budget of 20% too: B recovers as A does.',
    },
    zh: {
      title: '重试风暴：用重试预算止住',
      watch:
        'S3 从 1 s 到 4 s 停机，超时的请求会重发。运行 A 里重试至多占进行中请求的五分之一，所以 S3 一恢复，队列就逐渐消化。运行 B 的预算高达请求的十倍，形同虚设：超时的请求一再重发，S3 恢复很久之后，服务器仍在处理早已超时的请求。',
      try: '给 B 也设 20% 的重试预算：B 会和 A 一样恢复。',
    },
  },
  suggestion: { in: 'B', set: { retryBudget: 20 }, expect: ['state = healthy'] },
  clients: 3,
  servers: 3,
  config: {
    policy: 'round-robin',
    rate: 110,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 20 * MILLISECOND,
    attempts: 4,
    attemptTimeout: 350 * MILLISECOND,
    timeout: 4 * SECOND,
  },
  more: ['attempts', 'attemptTimeout', 'backOff', 'retryBudget', 'timeout', 'queueLimit'],
  interventions: [
    happens('down', SECOND, { kind: 'crash', node: 'S3' }),
    happens('back', 4 * SECOND, { kind: 'restart', node: 'S3' }),
  ],
  horizon: 10 * SECOND,
  // The second run has a retry budget of 1,000%, which in effect is no limit.
  opening: { time: 1250 * MILLISECOND, speed: 0.05, beside: { retryBudget: 1000 } },
});
