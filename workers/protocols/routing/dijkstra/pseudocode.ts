import type { Pseudocode } from '../../../core/model/presentation/pseudocode.ts';

const RELAXED = 'd(<n>{to}</n>) = min({was}, {distanceVia} + {cost})';

/**
 * The pseudocode that the page shows: Dijkstra's 1959 algorithm, extended to keep all equal-cost paths.
 * Its variables are not the usual u and v, which are nodes of the textbook's graph.
 */
export const pseudocode: Pseudocode = {
  listings: [
    {
      title: { en: 'Dijkstra’s algorithm', zh: 'Dijkstra 算法' },
      formula: 'd(m) = min(d(m), d(n) + cost)',
      lines: [
        {
          code: { en: 'd(source) = 0, every other d = ∞', zh: 'd(source) = 0，其余 d = ∞' },
          notes: ['dijkstra.initialise', 'dijkstra.map-changed'],
          variables: { source: '<n>{source}</n>' },
        },
        {
          code: { en: 'while the queue is not empty:', zh: 'while 队列非空:' },
          notes: ['dijkstra.done'],
          variables: { settled: '{settled}' },
        },
        {
          code: { en: '  n = queued node with the least d', zh: '  n = 取出队列中 d 最小的节点' },
          notes: ['dijkstra.settle'],
          worked: 'n = <n>{node}</n>, d(<n>{node}</n>) = {distance}',
          variables: { n: '<n>{node}</n>', 'd(n)': '{distance}' },
        },
        { code: { en: '  for each link n–m:', zh: '  for each 链路 n–m:' } },
        {
          code: '    if d(n) + cost < d(m):',
          notes: ['dijkstra.keep', 'dijkstra.already-settled'],
          worked: `${RELAXED} = {was}`,
          variables: { n: '<n>{via}</n>', m: '<n>{to}</n>', 'd(n)': '{distanceVia}', cost: '{cost}', 'd(m)': '{was}' },
        },
        {
          code: { en: '      d(m) = d(n) + cost, queue m', zh: '      d(m) = d(n) + cost，m 入队' },
          notes: ['dijkstra.find', 'dijkstra.improve', 'dijkstra.replace'],
          worked: `${RELAXED} = {distance}`,
          variables: {
            n: '<n>{via}</n>',
            m: '<n>{to}</n>',
            'd(n)': '{distanceVia}',
            cost: '{cost}',
            'd(m)': '{distance}',
          },
        },
        {
          code: { en: '    else if equal: keep both paths', zh: '    else if 相等: 两条路径都保留' },
          notes: ['dijkstra.equal'],
          worked: `${RELAXED} = {was}`,
          variables: { n: '<n>{via}</n>', m: '<n>{to}</n>', 'd(n)': '{distanceVia}', cost: '{cost}', 'd(m)': '{was}' },
        },
      ],
    },
  ],
};
