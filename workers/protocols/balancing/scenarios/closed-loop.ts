import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from './build.ts';

/**
 * Closed-loop clients send nothing while they wait, so a slow server lowers the load, and the median latency looks
 * healthy.
 */
export const closedLoop = balanceScenario({
  id: 'balance-closed-loop',
  text: {
    en: {
      title: 'Load testing: a closed loop hides the slow server',
      watch:
        'Each of eight clients sends its next request only after an answer. With round-robin (A), about half of them wait at the slow server S4 and send nothing meanwhile. Least connections (B) has nearly the same median latency, but answers far more requests.',
      try: 'Open the loop: clients no longer wait for answers, and in A the queue of S4 grows.',
    },
    zh: {
      title: '压测：闭环掩盖了慢服务器',
      watch:
        '八个客户端都是收到应答后才发下一个请求。用轮询（A）时，约有一半在慢速服务器 S4 处排队，其间不发新请求。最少连接（B）的时延中位数与 A 相近，应答的请求却多得多。',
      try: '改成开环：客户端不再等待应答，A 里 S4 的队列越排越长。',
    },
  },
  suggestion: {
    label: { en: 'Open the loop', zh: '改成开环' },
    set: { loop: 'open' },
    expect: ['state = falling-behind', 'delayP99Ms > 3 * before'],
  },
  clients: 8,
  servers: 4,
  direction: { latency: 5 * MILLISECOND },
  config: {
    policy: 'round-robin',
    loop: 'closed',
    think: 0,
    speeds: [1.8, 1, 1, 0.6],
    rate: 140,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 25 * MILLISECOND,
  },
  more: ['loop', 'think', 'choices', 'queueLimit'],
  horizon: 10 * SECOND,
  opening: { time: 3 * SECOND, speed: 0.05, beside: { policy: 'least-connections' } },
});
