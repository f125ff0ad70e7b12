import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario, meanWait, queueAt } from './build.ts';

/** The example of nginx's smooth weighted round-robin, 5, 1 and 1, on servers whose speeds match these weights. */
export const credits = balanceScenario({
  id: 'balance-credits',
  text: {
    en: {
      title: 'Smooth weighted round-robin: one request at a time',
      watch:
        'S1 is five times as fast as S2 and S3, and has weight 5. For each request, every server earns its weight as credit. The one with the most is chosen, and pays 7.',
      try: 'With weights 5, 1 and 1, hardly a request waits. What if all weights were 1?',
    },
    zh: {
      title: '平滑加权轮询：一次看一个请求',
      watch:
        'S1 的速度是 S2、S3 的五倍，权重为 5。每来一个请求，各服务器的当前值都加上自己的权重；最大的被选中，再减去 7。',
      try: '权重为 5、1、1 时，请求几乎不用等。如果权重都是 1 呢？',
    },
  },
  suggestion: {
    label: { en: 'Make all weights 1', zh: '把权重都改为 1' },
    set: { weights: [1, 1, 1] },
    answer: {
      en: 'The slow servers get a third of the requests each, more than they can serve. Their queues grow, and the mean wait is {waitMeanMs}.',
      zh: '两台慢的服务器各分到三分之一的请求，处理不过来，队列越来越长，平均要等 {waitMeanMs}。',
    },
    figures: [meanWait, queueAt('S2')],
    expect: ['waitMeanMs > before', 'waiting > 3', 'before.waiting = 0'],
  },
  clients: 1,
  servers: 3,
  config: {
    policy: 'smooth-wrr',
    weights: [5, 1, 1],
    speeds: [5, 1, 1],
    requests: 0,
    rate: 10,
    serviceMean: 500 * MILLISECOND,
  },
  horizon: 5 * SECOND,
  opening: { time: 90 * MILLISECOND, speed: 0.05 },
});
