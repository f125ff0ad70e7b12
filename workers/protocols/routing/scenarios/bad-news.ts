import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { distanceVector, distanceVectorParameters, plainNode, routingScenario } from './build.ts';

/** Between two regular updates, of which the next is the first round. */
const risesAt = 165 * SECOND;

/**
 * The triangle by which Kurose & Ross, Computer Networking, explain that bad news travels slowly, in rounds: all
 * routers speak at the same moments. What a neighbour says arrives in the order of the latencies, the next hop's word
 * first.
 */
export const badNews = routingScenario({
  id: 'routing-bad-news',
  text: {
    en: {
      title: 'Distance vector: bad news travels slowly',
      watch:
        'At 165 s the cost of x–y rises from 4 to 60. In run A, y and z add 1 to each other’s distance to x, round after round: after 44 rounds z is at 49, after 47 the routes have converged. In run B, with poisoned reverse, it takes 3 rounds.',
      try: 'Let the cost of x–y fall to 1 instead: how many rounds does good news take?',
    },
    zh: {
      title: '距离向量：坏消息传得慢',
      watch:
        '165 s 时，链路 x–y 的代价由 4 变成 60。运行 A 里，y 和 z 每轮都在对方到 x 的距离上加 1：44 轮后 z 的距离增至 49，47 轮后才收敛。运行 B 启用了毒性逆转，只要 3 轮。',
      try: '改为让 x–y 的代价降到 1：好消息要传几轮？',
    },
  },
  suggestion: {
    label: { en: 'Lower the cost to 1', zh: '把代价降到 1' },
    at: 165 * SECOND,
    without: ['rise'],
    do: [{ kind: 'set-link', link: 'x-y', set: { cost: 1 } }],
    expect: ['convergenceTimeMs < 0.1 * before'],
  },
  nodes: (
    [
      ['x', 0, 240],
      ['y', 240, 0],
      ['z', 480, 240],
    ] as const
  ).map(([id, x, y]) => ({ ...plainNode(id), drawn: { x, y } })),
  links: [
    link('x', 'y', { cost: 4, latency: 10 * MILLISECOND }),
    link('y', 'z', { cost: 1, latency: 20 * MILLISECOND }),
    link('x', 'z', { cost: 50, latency: 30 * MILLISECOND }),
  ],
  processes: distanceVector({
    infinity: 100,
    splitHorizon: 'off',
    updateJitter: 0,
    triggeredUpdates: false,
    destination: 'x',
  }),
  parameters: distanceVectorParameters,
  interventions: [happens('rise', risesAt, { kind: 'set-link', link: 'x-y', set: { cost: 60 } })],
  horizon: 1800 * SECOND,
  opening: { time: risesAt - SECOND, speed: 'even', select: 'y', beside: { splitHorizon: 'poisoned' } },
});
