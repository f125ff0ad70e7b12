import type { Placement } from '../../../core/model/placement.ts';
import { SECOND } from '../../../core/model/time.ts';

/** Sets Dijkstra's algorithm up on a user's network: one node computes its paths to all others, step by step. */
export const dijkstraPlacement: Placement = {
  name: 'dijkstra',
  usual: true,
  title: { en: 'Dijkstra', zh: 'Dijkstra 算法' },
  roles: { en: 'from {first}', zh: '从 {first} 出发' },
  watch: {
    en: 'Dijkstra finds the shortest paths from {first}.',
    zh: 'Dijkstra 算法从 {first} 出发，找出到各个节点的最短路径。',
  },
  try: {
    en: 'Press play, or step forward to see each link tried. Then cut a link of a shortest path.',
    zh: '点播放，或单步前进，看算法逐条尝试链路；再切断最短路径上的一条链路。',
  },
  least: 1,
  routes: { costs: 'any', directed: true },
  place: (_network, source) => ({
    processes: [{ protocol: 'dijkstra', nodes: [source], config: { source, stepped: true } }],
    parameters: [{ sets: [{ protocol: 'dijkstra', config: 'source' }], places: { protocol: 'dijkstra' } }],
    horizon: SECOND,
    speed: 'even',
  }),
};
