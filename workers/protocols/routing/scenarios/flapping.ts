import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { diamond, fullExchange, linkStateWithProbe, routingScenario, usualParameters } from './build.ts';

const FIRST = 11 * SECOND;
const TIMES = 8;
const PERIOD = 2 * SECOND;

/** A bad plug: the link fails for a second, works for a second, and so on. */
export const flapping = routingScenario({
  id: 'routing-flapping-link',
  text: {
    en: {
      title: 'OSPF: a flapping link is throttled',
      watch:
        'From 11 s to 26 s, the link between A and C fails every two seconds for one second. A router may announce a change only every 5 s, and from the second change on it waits 5 s before it recomputes. So the routes lag behind, and probes are lost although the path via D works.',
      try: 'Give the link A–C a cost of 50 before it begins to flap: traffic then keeps away from it, and nothing is lost.',
    },
    zh: {
      title: 'OSPF：抑制抖动的链路',
      watch:
        '从 11 s 到 26 s，A 和 C 之间的链路每两秒断开一秒。路由器每 5 s 才能通告一次变化，而且从第二次变化起，要等 5 s 才重新计算。路由更新因此滞后，经过 D 的路径虽然可用，探测包仍会丢失。',
      try: '在链路 A–C 开始抖动之前，把它的代价设为 50：流量会避开它，一个包也不丢。',
    },
  },
  suggestion: {
    label: { en: 'Give A–C a cost of 50', zh: '把 A–C 的代价设为 50' },
    at: 10.5 * SECOND,
    do: [{ kind: 'set-link', link: 'A-C', set: { cost: 50 } }],
    expect: ['failed = 0'],
  },
  ...diamond(),
  processes: linkStateWithProbe('A', 'B', fullExchange, { interval: 50 * MILLISECOND }),
  parameters: usualParameters,
  interventions: Array.from({ length: TIMES }, (_item, at) => FIRST + at * PERIOD).flatMap((time) => [
    happens(`down-${time / SECOND}`, time, { kind: 'cut', link: 'A-C' }),
    happens(`up-${time / SECOND}`, time + PERIOD / 2, { kind: 'restore', link: 'A-C' }),
  ]),
  horizon: 60 * SECOND,
  opening: { time: FIRST - 100 * MILLISECOND, speed: 0.2, select: 'A' },
});
