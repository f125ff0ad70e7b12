import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from './build.ts';

/** Health checks queue behind requests, so a busy server answers them late and is wrongly marked as down. */
export const healthFlapping = balanceScenario({
  id: 'balance-health-flapping',
  text: {
    en: {
      title: 'Health checks: busy servers are marked down',
      watch:
        'No server is broken, but health checks queue like requests. A busy server answers late and is marked as down; the others get its load and answer late too, until none is left. About one request in five is refused.',
      try: 'Set a panic threshold of 50%: when fewer than half of the servers are up, all are treated as healthy, and no request is refused.',
    },
    zh: {
      title: '健康检查：繁忙的服务器被误判下线',
      watch:
        '服务器都没有坏，但健康检查和请求排在同一个队列里。忙的服务器应答晚了，就被标记为故障；负载落到其他服务器上，它们的应答也变慢，直到全部被标记为故障。约五分之一的请求被拒绝。',
      try: '把恐慌阈值设为 50%：可用的服务器不足一半时，全部按健康对待，不再拒绝任何请求。',
    },
  },
  suggestion: { set: { panicThreshold: 50 }, expect: ['failed = 0'] },
  clients: 3,
  servers: 4,
  config: {
    policy: 'least-connections',
    rate: 150,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 20 * MILLISECOND,
    healthInterval: 100 * MILLISECOND,
    unhealthyAfter: 1,
    healthyAfter: 5,
    panicThreshold: 0,
    checksWait: true,
  },
  more: ['healthInterval', 'unhealthyAfter', 'healthyAfter', 'checksWait', 'panicThreshold'],
  horizon: 10 * SECOND,
  opening: { time: 480 * MILLISECOND, speed: 0.05 },
});
