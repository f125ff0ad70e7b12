import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { balanceScenario } from './build.ts';

/** A restarted server is slow until it has warmed up, so the balancer raises its share of the traffic gradually. */
export const slowStart = balanceScenario({
  id: 'balance-slow-start',
  text: {
    en: {
      title: 'Server warm-up: the weight rises slowly',
      watch:
        'S2 crashes at 1 s and restarts at 2 s, eight times slower at first, and warms up. Its effective weight rises from 10% to 100% over 3 s, so it gets few requests while it is slowest. A queue still forms, but a shorter one. Requests lost in the crash time out around 4 s.',
      try: 'Turn slow start off: S2 gets its full share at once, and its queue takes seconds to clear.',
    },
    zh: {
      title: '服务器预热：权重逐渐升高',
      watch:
        'S2 在 1 s 崩溃，2 s 时重启，预热之初处理耗时是平时的八倍。它的实际权重在 3 s 内从 10% 升到 100%，所以它最慢的时候分到的请求很少。队列仍会出现，但要短一些。崩溃时丢失的请求到 4 s 前后才超时。',
      try: '关掉慢启动：S2 立刻分到全部份额，队列要好几秒才能排空。',
    },
  },
  suggestion: { set: { slowStart: 0 }, expect: ['latencyP90Ms > 2 * before'] },
  clients: 3,
  servers: 3,
  config: {
    policy: 'edf',
    rate: 90,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 20 * MILLISECOND,
    healthInterval: 100 * MILLISECOND,
    warmUp: 3 * SECOND,
    coldFactor: 8,
    slowStart: 3 * SECOND,
    timeout: 3 * SECOND,
  },
  more: ['slowStart', 'aggression', 'warmUp', 'coldFactor', 'healthInterval'],
  interventions: [
    happens('down', SECOND, { kind: 'crash', node: 'S2' }),
    happens('back', 2 * SECOND, { kind: 'restart', node: 'S2' }),
  ],
  horizon: 10 * SECOND,
  opening: { time: 2 * SECOND, speed: 0.1 },
});
