import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from './build.ts';

/** With servers of different speeds, round-robin overloads the slowest; a policy that considers their load does not. */
export const unequal = balanceScenario({
  id: 'balance-unequal',
  text: {
    en: {
      title: 'Round-robin vs two choices: four unequal servers',
      watch:
        'S1 serves 72 requests a second, S2 and S3 serve 40, S4 serves 24. Round-robin (A) gives each 35: S4 is overloaded while S1 is half idle. Run B picks two at random and takes the less loaded one.',
      try: 'Set the policy of B to Least connections: it looks at all four instead of two. Compare the 99th percentile of latency.',
    },
    zh: {
      title: '轮询与两次选择：四台快慢不一的服务器',
      watch:
        'S1 每秒能处理 72 个请求，S2 和 S3 各 40 个，S4 只有 24 个。轮询（A）给每台 35 个：S4 过载，S1 却有一半时间空闲。运行 B 随机抽两台，取进行中请求较少的那台。',
      try: '把 B 的策略设为最少连接：它比较全部四台，而不只是两台。对比时延的第 99 百分位。',
    },
  },
  suggestion: { in: 'B', set: { policy: 'least-connections' }, expect: ['delayP99Ms < before'] },
  seed: 10,
  clients: 3,
  servers: 4,
  config: {
    policy: 'round-robin',
    speeds: [1.8, 1, 1, 0.6],
    rate: 140,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 25 * MILLISECOND,
    healthInterval: 500 * MILLISECOND,
    unhealthyAfter: 2,
    closeOnDown: true,
    timeout: 10 * SECOND,
  },
  more: [
    'choices',
    'loop',
    'think',
    'timeout',
    'discipline',
    'queueLimit',
    'healthInterval',
    'unhealthyAfter',
    'healthyAfter',
    'closeOnDown',
  ],
  horizon: 20 * SECOND,
  overdueAfter: SECOND,
  opening: { time: 3900 * MILLISECOND, speed: 0.05, beside: { policy: 'power-of-two' } },
});
