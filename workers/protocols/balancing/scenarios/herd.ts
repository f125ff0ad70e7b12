import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from './build.ts';

/** Several balancers see the same stale queue lengths, and so all pick the same server. */
export const herd = balanceScenario({
  id: 'balance-herd',
  text: {
    en: {
      title: 'Shortest queue: stale counts cause a herd',
      watch:
        'Four balancers learn the queue lengths every half second. In run A they all pick among the queues that were shortest then. In run B each picks two servers at random and takes the one where it has fewer requests in flight.',
      try: 'Let the balancers of A ask every 20 ms: with recent queue lengths the herd effect disappears.',
    },
    zh: {
      title: '最短队列：过期的计数引发羊群效应',
      watch:
        '四台均衡器每半秒才获知一次队列长度。运行 A 里，它们全都选当时最短的队列。运行 B 里，它们各自随机抽两台，选自己在其上未完成请求较少的一台。',
      try: '让 A 的均衡器每 20 ms 询问一次：队列长度够新，羊群效应就消失了。',
    },
  },
  suggestion: { in: 'A', set: { healthInterval: 20 * MILLISECOND }, expect: ['waitMeanMs < 0.3 * before'] },
  clients: 4,
  balancers: 4,
  servers: 4,
  config: {
    policy: 'shortest-queue',
    rate: 140,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 20 * MILLISECOND,
    healthInterval: 500 * MILLISECOND,
    reports: false,
  },
  more: ['choices', 'healthInterval'],
  horizon: 10 * SECOND,
  opening: { time: 1500 * MILLISECOND, speed: 0.05, beside: { policy: 'power-of-two' } },
});
