import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from './build.ts';

/** So slow that each request can be followed with the finger, and with health checks, so that a server may go. */
export const turns = balanceScenario({
  id: 'balance-turns',
  text: {
    en: {
      title: 'Load balancing: one request at a time',
      watch:
        'Five requests a second reach the load balancer LB, which gives them to S1, S2 and S3 in turn. It also checks the health of each server every 300 ms.',
      try: 'Select S2 and crash it. How many requests does LB still send there before it notices?',
    },
    zh: {
      title: '负载均衡：一次看一个请求',
      watch: '每秒有五个请求到达负载均衡器 LB，它依次交给 S1、S2、S3，并每隔 300 ms 对各服务器做一次健康检查。',
      try: '选中 S2，让它崩溃。LB 发现之前，还会往那里发几个请求？',
    },
  },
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
