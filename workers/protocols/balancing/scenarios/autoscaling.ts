import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { balanceScenario } from './build.ts';

/**
 * Autoscaling lags behind a load spike: the autoscaler must first measure the load, and new servers need time to boot.
 */
export const autoscaling = balanceScenario({
  id: 'balance-autoscaling',
  text: {
    en: {
      title: 'Autoscaling: new servers come late',
      watch:
        'At 8 s the load quadruples. The autoscaler measures it every 5 s and adds servers in steps, and each takes 4 s to start. So the queues last until after 30 s. (Kubernetes is slower: it measures every 15 s and waits 5 min to scale down.)',
      try: 'Measure the load every second: the autoscaler reacts sooner, but servers still take 4 s to start.',
    },
    zh: {
      title: '自动扩容：新服务器来得太晚',
      watch:
        '8 s 时请求量变为原来的四倍。自动扩缩每 5 s 测量一次负载，分几批增加服务器，每台启动还要 4 s，所以积压到 30 s 之后才消除。（Kubernetes 更慢：每 15 s 测量一次，缩容前要等 5 分钟。）',
      try: '改为每秒测量一次负载：扩容反应更快，但服务器启动仍然要 4 s。',
    },
  },
  suggestion: { set: { scaleInterval: SECOND }, expect: ['delayMeanMs < 0.7 * before'] },
  clients: 3,
  servers: 8,
  config: {
    policy: 'least-connections',
    rate: 25,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 50 * MILLISECOND,
    scaleTarget: 14,
    scaleInterval: 5 * SECOND,
    scaleDownWindow: 15 * SECOND,
    scaleMin: 2,
    bootTime: 4 * SECOND,
  },
  more: ['scaleTarget', 'scaleInterval', 'scaleTolerance', 'scaleDownWindow', 'scaleMin', 'scaleMax', 'bootTime'],
  interventions: [
    happens('more', 8 * SECOND, { kind: 'configure', process: 'balance', set: { rate: 100 } }),
    happens('less', 36 * SECOND, { kind: 'configure', process: 'balance', set: { rate: 25 } }),
  ],
  horizon: 80 * SECOND,
  overdueAfter: SECOND,
  opening: { time: 7900 * MILLISECOND, speed: 0.25 },
});
