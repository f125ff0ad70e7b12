import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { balanceScenario } from './build.ts';

/** A server that fails every request instantly looks idle, so the least-connections policy sends it more traffic. */
export const blackHole = balanceScenario({
  id: 'balance-black-hole',
  text: {
    en: {
      title: 'Outlier detection: a failing server attracts traffic',
      watch:
        'From 1 s on S3 answers every request at once with an error. It looks idle, so least connections prefers it, until five errors in a row eject it. Here a quarter of the servers may be ejected; with Envoy’s default of 10%, none of the four could be.',
      try: 'Switch off the rule that errors in a row eject a server: a third of all requests now fail at S3.',
    },
    zh: {
      title: '异常检测：出错的服务器反而吸走流量',
      watch:
        '从 1 s 起，S3 对每个请求都立刻返回错误。它看起来很空闲，最少连接策略便优先选它，直到它连续五次出错而被驱逐。这里允许驱逐四分之一的服务器；按 Envoy 默认的 10%，四台中一台也不会被驱逐。',
      try: '关掉“连续出错的服务器会被驱逐”这条规则：三分之一的请求会在 S3 上失败。',
    },
  },
  suggestion: { bugs: ['errors-ignored'], expect: ['reliability < 0.75', 'reliability > 0.55'] },
  clients: 3,
  servers: 4,
  config: {
    policy: 'least-connections',
    rate: 100,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 20 * MILLISECOND,
    ejectAfter: 5,
    ejectMost: 25,
  },
  more: ['ejectAfter', 'ejectMost', 'ejectTime', 'attempts', 'panicThreshold'],
  interventions: [
    happens('fails', SECOND, { kind: 'configure', node: 'S3', process: 'balance', set: { failing: ['S3'] } }),
  ],
  horizon: 10 * SECOND,
  opening: { time: SECOND - 20 * MILLISECOND, speed: 0.02 },
});
