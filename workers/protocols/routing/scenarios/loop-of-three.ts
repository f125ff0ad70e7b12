import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { distanceVector, distanceVectorParameters, plainNode, routingScenario } from './build.ts';

const cutAt = 40 * SECOND;

/** Poisoned reverse sees loops of two routers only: three can still deceive each other (RFC 2453, section 3.4.3). */
export const loopOfThree = routingScenario({
  id: 'routing-loop-of-three',
  text: {
    en: {
      title: 'RIP: a loop that split horizon cannot stop',
      watch:
        'D is cut off from C at 40 s. C tells A and B that D is unreachable, but its message to B is lost. B still has its old route to D and advertises it to A, and A to C. A routing loop forms and the three count up to 16, although poisoned reverse is on.',
      try: 'Step forward, and look at each router’s next hop towards D: where does the loop close? Then let C’s message to B arrive: no count begins.',
    },
    zh: {
      title: 'RIP：水平分割防不住的环路',
      watch:
        '40 s 时 D 与 C 断开。C 告诉 A 和 B：D 已不可达，但发给 B 的消息丢了。B 仍保留旧路由并通告给 A，A 又通告给 C。尽管启用了毒性逆转，三台路由器仍形成路由环路，距离一直增加到 16。',
      try: '单步前进，看各路由器去往 D 的下一跳：环路在哪里闭合？再让 C 发给 B 的消息送达：不会再往上数。',
    },
  },
  suggestion: {
    label: { en: 'Let the message arrive', zh: '让这条消息送达' },
    without: ['cut-B-C', 'mend-B-C'],
    expect: ['convergenceTimeMs < 0.5 * before'],
  },
  nodes: (
    [
      ['A', 0, 0],
      ['B', 0, 300],
      ['C', 300, 150],
      ['D', 620, 150],
    ] as const
  ).map(([id, x, y]) => ({ ...plainNode(id), drawn: { x, y } })),
  links: [
    link('A', 'B', { latency: 20 * MILLISECOND }),
    link('A', 'C', { latency: 20 * MILLISECOND }),
    link('B', 'C', { latency: 20 * MILLISECOND }),
    link('C', 'D', { latency: 20 * MILLISECOND }),
  ],
  processes: distanceVector({ destination: 'D' }),
  parameters: distanceVectorParameters,
  interventions: [
    // C's message about the loss does not reach B.
    happens('cut-B-C', cutAt - MILLISECOND, { kind: 'set-link', link: 'B-C', from: 'C', set: { loss: 1 } }),
    happens('cut-C-D', cutAt, { kind: 'cut', link: 'C-D' }),
    happens('mend-B-C', cutAt + 500 * MILLISECOND, { kind: 'set-link', link: 'B-C', from: 'C', set: { loss: 0 } }),
  ],
  horizon: 240 * SECOND,
  opening: { time: cutAt - 200 * MILLISECOND, speed: 'even', select: 'C' },
});
