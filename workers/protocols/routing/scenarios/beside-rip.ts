import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { plainNode, probeParameters, routingScenario } from './build.ts';

const cutAt = 60 * SECOND;

/** The same network, the same cut, and two ways to find out. */
export const besideRip = routingScenario({
  id: 'routing-ospf-and-rip',
  text: {
    en: {
      title: 'OSPF vs RIP: convergence after the same cut',
      watch:
        'A sends to B via C until C–B is cut at 60 s. With OSPF (link-state) every router learns of the cut and recomputes its routes. With RIP (distance-vector), A knows only what its neighbours advertise, and D, whose routes do not change, advertises them only every 30 s.',
      try: 'Compare for how long probes are lost. Then cut A–C instead, in both runs.',
    },
    zh: {
      title: 'OSPF 与 RIP：同一处断线，谁先收敛',
      watch:
        'A 经过 C 给 B 发数据，直到 C–B 在 60 s 时被切断。用 OSPF（链路状态）时，每台路由器都会得知链路故障并重新计算。用 RIP（距离向量）时，A 只知道邻居通告的距离，而 D 的路由没有变化，每 30 s 才通告一次。',
      try: '比较丢包持续了多久。再改为在两次运行里切断 A–C。',
    },
  },
  suggestion: {
    at: 40 * SECOND,
    without: ['cut-C-B'],
    do: [{ kind: 'cut', link: 'A-C' }],
    expect: [noted('link-state.carrier-lost', { node: 'A' }), 'state = healthy'],
  },
  nodes: (
    [
      ['A', 0, 120],
      ['C', 260, 0],
      ['D', 170, 240],
      ['E', 350, 240],
      ['B', 520, 120],
    ] as const
  ).map(([id, x, y]) => ({ ...plainNode(id), drawn: { x, y } })),
  links: (
    [
      ['A', 'C'],
      ['C', 'B'],
      ['A', 'D'],
      ['D', 'E'],
      ['E', 'B'],
    ] as const
  ).map(([a, b]) => link(a, b, { latency: 20 * MILLISECOND })),
  processes: [
    { protocol: 'link-state', nodes: 'all', config: {} },
    // RIP needs two seconds for its first routes, and only the cut shall lose probes.
    { protocol: 'probe', nodes: 'all', config: { from: 'A', to: 'B', start: 5 * SECOND, interval: 200 * MILLISECOND } },
  ],
  parameters: [
    {
      name: 'protocol',
      type: 'text',
      choices: ['link-state', 'distance-vector'],
      default: 'link-state',
      sets: [],
      exchanges: true,
    },
    ...probeParameters,
  ],
  interventions: [happens('cut-C-B', cutAt, { kind: 'cut', link: 'C-B' })],
  horizon: 240 * SECOND,
  opening: { time: cutAt - SECOND, speed: 0.5, select: 'A', beside: { protocol: 'distance-vector' } },
});
