import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from './build.ts';

/** One server has weight 6. It gets its requests in a burst under one policy, and interleaved under the other. */
export const weighted = balanceScenario({
  id: 'balance-weighted',
  text: {
    en: {
      title: 'Weighted round-robin: in bursts, or smoothly',
      watch:
        'S1 has weight 6, six others have 1. IPVS (A) gives S1 six requests in a row: they queue up, and then S1 idles. nginx (B) spreads them over the cycle: the share is the same, and requests wait far less.',
      try: 'Set the policy of B to Earliest deadline first, Envoy’s rule: with integer weights it sends bursts just like IPVS.',
    },
    zh: {
      title: '加权轮询：成串还是平滑',
      watch:
        'S1 的权重是 6，另外六台各是 1。IPVS（A）把六个请求连续发给 S1：请求先排队，随后 S1 又空闲。nginx（B）把这六个请求分散在整个周期里：份额相同，等待却少得多。',
      try: '把 B 的策略设为最早截止期优先，也就是 Envoy 的规则：权重是整数时，它和 IPVS 一样把请求连续发给同一台。',
    },
  },
  suggestion: { in: 'B', set: { policy: 'edf' }, expect: ['waitMeanMs > 3 * before'] },
  clients: 1,
  servers: 7,
  config: {
    policy: 'wrr',
    weights: [6, 1, 1, 1, 1, 1, 1],
    speeds: [1.7, 1, 1, 1, 1, 1, 1],
    requests: 0,
    rate: 100,
    serviceMean: 30 * MILLISECOND,
  },
  horizon: 10 * SECOND,
  opening: { time: 240 * MILLISECOND, speed: 'even', beside: { policy: 'smooth-wrr' } },
});
