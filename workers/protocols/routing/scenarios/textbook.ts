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
        'The nearest node in the queue is settled. Then each of its links is relaxed: does it give a shorter path to the node at its other end?',
      try: 'Step forward, and guess before each step which node is settled next. Then start from z: is the order just the reverse?',
    },
    zh: {
      title: 'Dijkstra：一步步求最短路径',
      watch: '先确定队列中距离最小的节点，再逐一松弛它的链路：经过这条链路，到另一端的路径会不会更短？',
      try: '单步前进，每一步之前先猜下一个确定的是哪个节点。再从 z 出发：顺序正好反过来吗？',
    },
  },
  suggestion: { set: { source: 'z' }, expect: [noted('dijkstra.done', { source: 'z' })] },
  // Where no links cross.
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
