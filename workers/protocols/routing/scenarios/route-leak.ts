import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { plainNode, routingScenario } from './build.ts';

/** A customer of two providers tells each what it heard from the other (RFC 7908, type 1). */
export const routeLeak = routingScenario({
  id: 'routing-leak',
  text: {
    en: {
      title: 'BGP: a route leak diverts traffic',
      watch:
        'Shop is a customer of West and East, which peer over their own link. In run B, Shop leaks each provider’s routes to the other. Routes from a customer are preferred, so all traffic between the two now goes through Shop.',
      try: 'Skip ahead until the routes have settled. Then click West in both runs and compare its routes to Museum.',
    },
    zh: {
      title: 'BGP：路由泄露带偏了流量',
      watch:
        'Shop 同时是 West 和 East 的客户，两家提供商之间本来有对等互联的线路。运行 B 中，Shop 把一家的路由泄漏给另一家。提供商优先选用客户的路由，于是两家之间的流量全部经过 Shop。',
      try: '先快进到路由稳定，再在两次运行里分别点 West，比较它去 Museum 的路径。',
    },
  },
  nodes: (
    [
      ['West', 0, 0],
      ['East', 520, 0],
      ['School', 0, 240],
      ['Shop', 260, 240],
      ['Museum', 520, 240],
    ] as const
  ).map(([id, x, y]) => ({ ...plainNode(id), drawn: { x, y } })),
  links: [
    ['West', 'East'],
    ['West', 'School'],
    ['West', 'Shop'],
    ['East', 'Shop'],
    ['East', 'Museum'],
  ].map(([a, b]) => link(a!, b!, { latency: 10 * MILLISECOND })),
  processes: [
    {
      protocol: 'path-vector',
      nodes: 'all',
      config: {
        providers: ['West>School', 'West>Shop', 'East>Shop', 'East>Museum'],
        destination: 'Museum',
        advertisementInterval: 5 * SECOND,
      },
    },
  ],
  parameters: [
    { sets: [{ protocol: 'path-vector', config: 'leaks' }] },
    { sets: [{ protocol: 'path-vector', config: 'advertisementInterval' }] },
  ],
  horizon: 120 * SECOND,
  opening: { time: 0, speed: 'even', select: 'West', beside: { leaks: ['Shop'] } },
});
