import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario, lastPolicy } from './build.ts';

/** Several balancers see the same stale queue lengths, and so all pick the same server. */
export const herd = balanceScenario({
  id: 'balance-herd',
  text: {
    en: {
      title: 'Shortest queue: stale counts cause a herd',
      watch:
        'With shortest queue, four balancers learn the queue lengths every half second. With two choices, each counts only its own requests in flight.',
      try: 'Which waits less: picking the shortest queue from old counts, or the better of two random servers?',
    },
    zh: {
      title: '最短队列：过期的计数引发羊群效应',
      watch: '用最短队列时，四台均衡器每半秒才获知一次队列长度。用两次随机选择时，它们只看自己未完成的请求。',
      try: '按过时的队列长度选最短的，和随机抽两台取较空闲的，哪种等待更短？',
    },
  },
  suggestion: {
    compares: true,
    answer: {
      en: 'Two random choices: {waitMeanMs} instead of {before.waitMeanMs}. With old counts, all balancers rush to the same server and swamp it.',
      zh: '两次随机选择：平均等待 {waitMeanMs}，最短队列要 {before.waitMeanMs}。计数过时，所有均衡器就一齐涌向同一台服务器。',
    },
    figures: [
      { name: 'waitMeanMs', label: { en: 'Mean wait', zh: '平均等待' } },
      { name: 'delayP99Ms', label: { en: 'Delay (p99)', zh: '时延（p99）' } },
      lastPolicy,
    ],
    expect: ['waitMeanMs < 0.5 * before', 'policy = power-of-two', 'before.policy = shortest-queue'],
  },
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
