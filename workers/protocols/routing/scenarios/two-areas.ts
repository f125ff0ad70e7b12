import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { fullExchange, linkStateWithProbe, plainNode, routingScenario, usualParameters } from './build.ts';

const cutAt = 12 * SECOND;

/**
 * The backbone and area 1 with one router in both: a cut in area 1 makes nobody in the backbone compute shortest paths
 * (RFC 2328, section 3).
 */
export const twoAreas = routingScenario({
  id: 'routing-two-areas',
  text: {
    en: {
      title: 'OSPF: two areas and a border router',
      watch:
        'D belongs to both areas. Into each, it advertises distances to the routers of the other, but no links. At 12 s E–F is cut in area 1: Dijkstra runs again for area 1, but not for area 0.',
      try: 'Select A: its database has no link of area 1. Then cut A–B: which routers run Dijkstra now?',
    },
    zh: {
      title: 'OSPF：两个区域和一台边界路由器',
      watch:
        'D 同时属于两个区域。它向每个区域通告到另一区域各路由器的距离，但不通告具体链路。12 s 时区域 1 的 E–F 被切断：区域 1 要重新运行 Dijkstra 算法，区域 0 不需要。',
      try: '选中 A：它的数据库里没有区域 1 的链路。再切断 A–B：这次哪些路由器要运行 Dijkstra 算法？',
    },
  },
  suggestion: {
    at: 20 * SECOND,
    do: [{ kind: 'cut', link: 'A-B' }],
    expect: [noted('link-state.carrier-lost', { node: 'A' }), 'spfRuns > before'],
  },
  nodes: (
    [
      ['A', 0, 0],
      ['B', 0, 240],
      ['C', 220, 0],
      ['D', 330, 120],
      ['E', 440, 0],
      ['F', 660, 0],
      ['G', 660, 240],
    ] as const
  ).map(([id, x, y]) => ({ ...plainNode(id), drawn: { x, y } })),
  links: (
    [
      ['A', 'B', 10],
      ['A', 'C', 10],
      ['B', 'D', 10],
      ['C', 'D', 10],
      ['D', 'E', 10],
      ['D', 'G', 10],
      ['E', 'F', 10],
      ['F', 'G', 20],
    ] as const
  ).map(([a, b, cost]) => link(a, b, { cost, latency: 2 * MILLISECOND })),
  processes: linkStateWithProbe(
    'A',
    'F',
    { ...fullExchange, areas: ['A B C D', 'D E F G'] },
    { interval: 20 * MILLISECOND },
  ),
  parameters: usualParameters,
  interventions: [happens('cut-E-F', cutAt, { kind: 'cut', link: 'E-F' })],
  horizon: 40 * SECOND,
  opening: { time: cutAt - 10 * MILLISECOND, speed: 0.02 },
});
