import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { balanceScenario } from './build.ts';

/**
 * Round-robin at a rate low enough to follow each request. Health checks are on, so that the user can crash a server.
 */
export const turns = balanceScenario({
  id: 'balance-turns',
  text: {
    en: {
      title: 'Load balancing: one request at a time',
      watch:
        'Five requests a second reach the load balancer LB, which gives them to S1, S2 and S3 in turn. It also checks the health of each server every 300 ms.',
      try: 'Crash S2. How many requests does LB still send there before it notices?',
    },
    zh: {
      title: '负载均衡：一次看一个请求',
      watch: '每秒有五个请求到达负载均衡器 LB，它依次交给 S1、S2、S3，并每隔 300 ms 对各服务器做一次健康检查。',
      try: '让 S2 崩溃。LB 察觉之前，还会往那里发几个请求？',
    },
  },
  suggestion: { do: [{ kind: 'crash', node: 'S2' }], expect: [noted('balance.down', { target: 'S2' }), 'failed >= 1'] },
  clients: 1,
  servers: 3,
  config: {
    policy: 'round-robin',
    requests: 0,
    rate: 5,
    serviceMean: 80 * MILLISECOND,
    healthInterval: 300 * MILLISECOND,
    unhealthyAfter: 2,
    timeout: SECOND,
  },
  more: ['healthInterval', 'unhealthyAfter', 'timeout'],
  horizon: 20 * SECOND,
  opening: { time: 190 * MILLISECOND, speed: 0.05 },
});
