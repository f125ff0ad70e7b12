import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { figure, noted } from '../../shared/scenarios/question.ts';
import { balanceScenario, failedRequests, randomLoad } from './build.ts';

/** Health checks queue behind requests, so a busy server answers them late and is wrongly marked as down. */
export const healthFlapping = balanceScenario({
  id: 'balance-health-flapping',
  text: {
    en: {
      title: 'Health checks: busy servers are marked down',
      watch:
        'No server is broken, but health checks queue like requests. A busy server answers late and is marked down, and others get its load.',
      try: 'Busy servers fail their health checks. Does it help to ignore the checks when most servers seem down?',
    },
    zh: {
      title: '健康检查：繁忙的服务器被误判下线',
      watch: '服务器都没有坏，但健康检查和请求一起排队。忙的服务器应答晚了就被标记为故障，负载随之落到其他服务器上。',
      try: '繁忙的服务器通不过健康检查。多数服务器看似故障时就不理会检查结果，有用吗？',
    },
  },
  suggestion: {
    label: { en: 'Ignore checks when most fail', zh: '多数失败时忽略检查' },
    set: { panicThreshold: 50 },
    answer: {
      en: 'Yes. The servers were only busy, and LB now keeps using them: failed requests fall from {before.failed} to none.',
      zh: '有用。服务器只是忙，并没有坏；LB 继续使用它们，失败的请求从 {before.failed} 个降到零。',
    },
    figures: [failedRequests, figure('throughputPerS', 'Throughput', '吞吐量')],
    expect: ['failed = 0', 'before.failed > 0', noted('balance.panic')],
  },
  clients: 3,
  servers: 4,
  config: {
    policy: 'least-connections',
    rate: 150,
    ...randomLoad,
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
