import type { Pseudocode } from '../../../core/model/presentation/pseudocode.ts';

/** Distributed Bellman-Ford, as RIP runs it (RFC 2453, section 3.9). */
export const pseudocode: Pseudocode = {
  listings: [
    {
      title: { en: 'RIP (distance vector)', zh: 'RIP（距离向量）' },
      lines: [
        {
          code: { en: 'every period, or if asked: send d', zh: 'every 周期或收到请求: send d' },
          notes: ['distance-vector.update', 'distance-vector.asked', 'distance-vector.advertised'],
          variables: { entries: '{entries}' },
        },
        {
          code: { en: 'on vector d_n from neighbour n:', zh: 'on 邻居 n 的距离向量 d_n:' },
          notes: ['distance-vector.same'],
          variables: { n: '<n>{from}</n>' },
        },
        { code: { en: '  for each destination x:', zh: '  for each 目的地 x:' } },
        { code: '    new = min(d_n(x) + cost, ∞)' },
        {
          code: { en: '    if new < d(x): route via n', zh: '    if new < d(x): 改走 n' },
          notes: ['distance-vector.first', 'distance-vector.shorter'],
          variables: { n: '<n>{from}</n>', x: '<n>{to}</n>', 'd_n(x)': '{told}', cost: '{cost}', 'd(x)': '{metric}' },
        },
        {
          code: { en: '    if next hop is n: d(x) = new', zh: '    if 下一跳是 n: d(x) = new' },
          notes: ['distance-vector.longer', 'distance-vector.lost'],
          variables: { n: '<n>{from}</n>', x: '<n>{to}</n>', 'd_n(x)': '{told}', cost: '{cost}', 'd(x)': '{metric}' },
        },
        {
          code: { en: 'on timeout or link down: d(x) = ∞', zh: 'on 超时或链路断开: d(x) = ∞' },
          notes: ['distance-vector.timeout', 'distance-vector.carrier-lost'],
          variables: { changed: '{changed}' },
        },
        {
          code: { en: 'on a change of d: send the changes', zh: 'on d 变化: send 变化的表项' },
          notes: ['distance-vector.triggered'],
          variables: { entries: '{entries}' },
        },
      ],
    },
  ],
};
