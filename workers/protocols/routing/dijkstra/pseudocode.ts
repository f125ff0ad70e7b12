import type { Pseudocode } from '../../../core/model/presentation/pseudocode.ts';

/** The pseudocode that the page shows: Dijkstra's 1959 algorithm, extended to keep all equal-cost paths. */
export const pseudocode: Pseudocode = {
  listings: [
    {
      title: { en: 'Dijkstra’s algorithm', zh: 'Dijkstra 算法' },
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
          code: { en: '  u = queued node with the least d', zh: '  u = 取出队列中 d 最小的节点' },
          notes: ['dijkstra.settle'],
          variables: { u: '<n>{node}</n>', 'd(u)': '{distance}' },
        },
        { code: { en: '  for each link u–v:', zh: '  for each 链路 u–v:' } },
        {
          code: '    if d(u) + cost < d(v):',
          notes: ['dijkstra.keep', 'dijkstra.already-settled'],
          variables: { u: '<n>{via}</n>', v: '<n>{to}</n>', 'd(u)': '{distanceVia}', cost: '{cost}', 'd(v)': '{was}' },
        },
        {
          code: { en: '      d(v) = d(u) + cost, queue v', zh: '      d(v) = d(u) + cost，v 入队' },
          notes: ['dijkstra.find', 'dijkstra.improve', 'dijkstra.replace'],
          variables: {
            u: '<n>{via}</n>',
            v: '<n>{to}</n>',
            'd(u)': '{distanceVia}',
            cost: '{cost}',
            'd(v)': '{distance}',
          },
        },
        {
          code: { en: '    else if equal: keep both paths', zh: '    else if 相等: 两条路径都保留' },
          notes: ['dijkstra.equal'],
          variables: { u: '<n>{via}</n>', v: '<n>{to}</n>', 'd(u)': '{distanceVia}', cost: '{cost}', 'd(v)': '{was}' },
        },
      ],
    },
  ],
  outside: [
    // Log messages that match no line of the pseudocode: there is no search, or the whole search ran in one step.
    'dijkstra.no-source',
    'dijkstra.computed',
  ],
};
