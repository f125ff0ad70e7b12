import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { distanceVector, distanceVectorParameters, plainNode, routingScenario } from './build.ts';

/** After B has spoken and before A does: whoever speaks first decides whether they count. */
const cutAt = 59_500 * MILLISECOND;

/**
 * Three routers in a row: when the last one is gone, the other two tell each other how far away it is (RFC 2453,
 * section 3.4.3).
 */
export const countToInfinity = routingScenario({
  id: 'routing-count-to-infinity',
  text: {
    en: {
      title: 'RIP: counting to infinity',
      watch:
        'C is cut off, but A advertises its old route to C before B can report the failure. B accepts it, although it leads through B itself, so both count up to 16. In run B, poisoned reverse prevents this.',
      try: 'Step forward after the cut and read the distances beside the routers: the count ends at 16, which means infinity (∞). What if infinity is 8?',
    },
    zh: {
      title: 'RIP：无穷计数',
      watch:
        'C 被切断后，B 还没来得及通告故障，A 就通告了自己到 C 的旧路由。这条路由其实经过 B，B 却采用了，于是两者的距离交替增加到 16。运行 B 启用了毒性逆转，不会出现这种情况。',
      try: '断线之后单步前进，看路由器旁边的距离：数到 16 就停，因为 16 代表无穷大（∞）。如果无穷大是 8 呢？',
    },
  },
  suggestion: { set: { infinity: 8 }, expect: ['convergenceTimeMs < 0.7 * before'] },
  nodes: ['A', 'B', 'C'].map((id, at) => ({ ...plainNode(id), drawn: { x: at * 320, y: 0 } })),
  links: [link('A', 'B', { latency: 20 * MILLISECOND }), link('B', 'C', { latency: 20 * MILLISECOND })],
  processes: distanceVector({ splitHorizon: 'off', triggeredUpdates: false, destination: 'C' }),
  parameters: distanceVectorParameters,
  interventions: [happens('cut-B-C', cutAt, { kind: 'cut', link: 'B-C' })],
  horizon: 480 * SECOND,
  opening: { time: cutAt - 200 * MILLISECOND, speed: 'even', select: 'B', beside: { splitHorizon: 'poisoned' } },
});
