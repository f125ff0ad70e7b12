import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { Suggestion } from '../../../core/model/presentation/suggestion.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { plainNode, routingScenario } from './build.ts';

const places = [
  ['0', 300, 190],
  ['1', 300, 0],
  ['2', 0, 340],
  ['3', 600, 340],
] as const;

/** Networks around 0 whose policies Griffin, Shepherd & Wilfong (2002) put together so that they agree, or do not. */
function gadget(
  id: string,
  text: Scenario['text'],
  links: readonly (readonly [string, string])[],
  rankings: readonly string[],
  suggestion: Suggestion,
): Scenario {
  return routingScenario({
    id,
    text,
    suggestion,
    nodes: places
      .filter(([node]) => links.some((ends) => ends.includes(node)))
      .map(([node, x, y]) => ({ ...plainNode(node), drawn: { x, y } })),
    links: links.map(([a, b]) => link(a, b, { latency: 20 * MILLISECOND })),
    processes: [
      {
        protocol: 'path-vector',
        nodes: 'all',
        config: { origins: ['0'], destination: '0', rankings, advertisementInterval: 5 * SECOND },
      },
    ],
    parameters: [{ sets: [{ protocol: 'path-vector', config: 'advertisementInterval' }] }],
    horizon: 120 * SECOND,
    opening: { time: 10 * MILLISECOND, speed: 'even', select: '1' },
  });
}

const triangle = [
  ['0', '1'],
  ['0', '2'],
  ['0', '3'],
  ['1', '2'],
  ['2', '3'],
  ['1', '3'],
] as const;

export const goodGadget = gadget(
  'routing-policies-agree',
  {
    en: {
      title: 'BGP: three policies converge',
      watch:
        'Networks 1 and 2 prefer to reach 0 through a neighbour; 3 accepts only its direct link. After a few updates, each has the best route that the others’ choices allow.',
      try: 'Cut the link 0–3 once the routes have converged: which networks choose a new route, and which is left without one?',
    },
    zh: {
      title: 'BGP：三条策略最终收敛',
      watch: '网络 1 和 2 优先经邻居到达 0，3 只接受直连。几轮更新之后，每个网络都选定了现有条件下最优的路由。',
      try: '等路由收敛后，切断链路 0–3：哪些网络改选了路由？哪个网络无路可走？',
    },
  },
  triangle,
  ['1 3 0', '1 0', '2 1 0', '2 0', '3 0'],
  { at: 30 * SECOND, do: [{ kind: 'cut', link: '0-3' }], expect: [noted('path-vector.choose-only', { node: '1' })] },
);

export const undecidedGadget = gadget(
  'routing-policies-two-outcomes',
  {
    en: {
      title: 'BGP: two policies, two stable outcomes',
      watch:
        'To reach 0, network 1 prefers the route through 2, and 2 the route through 1. At first both take it, which is a forwarding loop. Only one keeps it, depending on whose next update arrives first.',
      try: 'Network 2 keeps its preferred route. Run it with another seed: which one keeps it now?',
    },
    zh: {
      title: 'BGP：两条策略，两种稳定结果',
      watch:
        '去往 0 时，网络 1 优先选经过 2 的路由，网络 2 优先选经过 1 的路由。起初双方都选了它，形成转发环路。最终只有一方能保住，取决于谁的下一次更新先到达。',
      try: '这一次是网络 2 保住了自己偏好的路由。换一个种子再运行：这回是谁？',
    },
  },
  [
    ['0', '1'],
    ['0', '2'],
    ['1', '2'],
  ],
  ['1 2 0', '1 0', '2 1 0', '2 0'],
  { seed: 3, expect: [noted('path-vector.choose-only', { node: '2', was: '2 1 0' })] },
);

export const badGadget = gadget(
  'routing-policies-never-settle',
  {
    en: {
      title: 'BGP: routes that oscillate for ever',
      watch:
        'Networks 1, 2 and 3 each prefer to reach 0 through a neighbour. Whenever one switches to that route, another loses its own, so the routes oscillate for ever.',
      try: 'These policies have no stable state. Cut the link 1–3: do the routes settle now?',
    },
    zh: {
      title: 'BGP：永不收敛的路由振荡',
      watch: '三个网络都优先经邻居到达 0。每当一个改用这样的路由，另一个就失去自己的路由，因此路由永远振荡。',
      try: '这组策略没有稳定状态。切断链路 1–3：路由能稳定下来吗？',
    },
  },
  triangle,
  ['1 3 0', '1 0', '2 1 0', '2 0', '3 2 0', '3 0'],
  {
    at: 10 * SECOND,
    do: [{ kind: 'cut', link: '1-3' }],
    expect: [{ kind: 'check', invariant: 'path-vector.settles', violated: false }],
  },
);
