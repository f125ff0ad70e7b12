import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { diamond, fullExchange, linkStateWithProbe, routingScenario, usualParameters } from './build.ts';

const { nodes, links } = diamond();

/** What one missing Hello means, and what four of them mean (RFC 2328, section 10). */
export const lostHello = routingScenario({
  id: 'routing-lost-hello',
  text: {
    en: {
      title: 'OSPF: missing Hellos reveal a failure',
      watch:
        'These routers detect a failed link only by missing Hellos. One Hello is lost at 20 s: nothing happens. At 32 s C–B is cut, and C gives up on its neighbour only after 40 s without a Hello. In run B, Hellos come every second, and C waits 4 s.',
      try: 'Compare for how long probes are lost in both runs. Then let the routers of run A wait only 20 s for a Hello: what do they gain, and what do they risk?',
    },
    zh: {
      title: 'OSPF：靠 Hello 超时发现故障',
      watch:
        '这些路由器只能靠 Hello 超时发现链路故障。20 s 时丢了一个 Hello，什么也没发生。32 s 时 C–B 被切断，C 要等 40 s 收不到 Hello，才判定这个邻居失效。运行 B 中，Hello 每秒发一次，C 只等 4 s。',
      try: '比较两次运行里丢包持续了多久。再让运行 A 的路由器等 Hello 最多只等 20 s：好处是什么，风险又是什么？',
    },
  },
  suggestion: { in: 'A', set: { deadInterval: 20 * SECOND }, expect: ['failed < 0.7 * before'] },
  nodes,
  // Over a media converter no end sees that the light is gone: only missing Hellos tell.
  links: links.map((link) => ({ ...link, detection: null })),
  processes: linkStateWithProbe('A', 'B', fullExchange, { interval: 200 * MILLISECOND }),
  parameters: [
    ...usualParameters,
    { sets: [{ protocol: 'link-state', config: 'helloInterval' }], maximum: 60 * SECOND },
    { sets: [{ protocol: 'link-state', config: 'deadInterval' }], maximum: 240 * SECOND },
  ],
  interventions: [
    happens('hello-lost', 20 * SECOND - 100 * MILLISECOND, {
      kind: 'set-link',
      link: 'C-B',
      from: 'B',
      set: { loss: 1 },
    }),
    happens('heard-again', 20 * SECOND + 100 * MILLISECOND, {
      kind: 'set-link',
      link: 'C-B',
      from: 'B',
      set: { loss: 0 },
    }),
    happens('cut-C-B', 32 * SECOND, { kind: 'cut', link: 'C-B' }),
  ],
  horizon: 120 * SECOND,
  opening: { time: 19 * SECOND, speed: 1, select: 'C', beside: { helloInterval: SECOND, deadInterval: 4 * SECOND } },
});
