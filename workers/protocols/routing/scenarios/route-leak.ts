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
        'Shop is a customer of West and East, which peer over their own link. In run B, Shop leaks each provider’s routes to the other. Routes from a customer are preferred, so all traffic between the two now goes through Shop. The numbers are the lengths of the AS paths to Museum.',
      try: 'Once the routes have settled, compare West’s routes to Museum in both runs.',
    },
    zh: {
      title: 'BGP：路由泄露带偏了流量',
      watch:
        'Shop 同时是 West 和 East 的客户，两家提供商之间本来有对等互联的线路。运行 B 中，Shop 把一家的路由泄露给另一家。提供商优先选用客户的路由，于是两家之间的流量全部经过 Shop。数字是到 Museum 的 AS 路径长度。',
      try: '等路由稳定之后，比较两次运行里 West 去往 Museum 的路由。',
    },
  },
  suggestion: { at: 30 * SECOND, select: 'West', expect: ['convergenceTimeMs < 30000'] },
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
  opening: { time: 10 * MILLISECOND, speed: 'even', select: 'West', beside: { leaks: ['Shop'] } },
});
