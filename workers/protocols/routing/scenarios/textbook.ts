import { SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { plainNode, routingScenario } from './build.ts';

/** The six-node graph by which Kurose & Ross, Computer Networking, explain Dijkstra's algorithm. */
export const textbook = routingScenario({
  id: 'routing-textbook',
  text: {
    en: {
      title: 'Dijkstra: shortest paths, step by step',
      watch:
        'Dijkstra’s algorithm takes the nearest node from the queue: its distance is now final, or settled. Then it tries each link of that node for a shorter path to the other end.',
      try: 'Starting from u, node z is settled last. Starting from z, is u settled last?',
    },
    zh: {
      title: 'Dijkstra：一步步求最短路径',
      watch:
        'Dijkstra 算法从队列中取出距离最小的节点，它的距离就此确定。再逐一检查它的链路，看到另一端的路径会不会更短。',
      try: '从 u 出发，最后确定的是 z。从 z 出发，最后确定的会是 u 吗？',
    },
  },
  suggestion: {
    label: { en: 'Start from z', zh: '从 z 出发' },
    set: { source: 'z' },
    answer: {
      en: 'No, v is. Dijkstra settles nodes from near to far: u is {toU} away from z, but v is {farthest} away.',
      zh: '不是，是 v。Dijkstra 算法由近及远确定节点：u 到 z 的距离是 {toU}，v 却是 {farthest}。',
    },
    figures: [
      { name: 'last', last: 'dijkstra.settle', slot: 'node', label: { en: 'Settled last', zh: '最后确定的节点' } },
      { name: 'farthest', last: 'dijkstra.settle', slot: 'distance', label: { en: 'Its distance', zh: '它的距离' } },
      { name: 'toU', last: 'dijkstra.settle', slots: { node: 'u' }, slot: 'distance' },
    ],
    expect: ['last = v', noted('dijkstra.done', { source: 'z' })],
  },
  // Positions at which no links cross.
  nodes: (
    [
      ['u', 180, 180],
      ['v', 416, 298],
      ['w', 930, 130],
      ['x', 330, 530],
      ['y', 960, 530],
      ['z', 1280, 330],
    ] as const
  ).map(([id, x, y]) => ({ ...plainNode(id), drawn: { x, y } })),
  links: (
    [
      ['u', 'v', 2],
      ['u', 'w', 5],
      ['u', 'x', 1],
      ['v', 'w', 3],
      ['v', 'x', 2],
      ['w', 'x', 3],
      ['w', 'y', 1],
      ['w', 'z', 5],
      ['x', 'y', 1],
      ['y', 'z', 2],
    ] as const
  ).map(([a, b, cost]) => link(a, b, { cost })),
  processes: [{ protocol: 'dijkstra', nodes: ['u'], config: { source: 'u', stepped: true } }],
  parameters: [{ sets: [{ protocol: 'dijkstra', config: 'source' }], places: { protocol: 'dijkstra' } }],
  horizon: SECOND,
  opening: { time: 0, speed: 'even', paused: true },
});
