import { MICROSECOND, MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { linkStateWithProbe, plainNode, routingScenario, usualParameters } from './build.ts';

const PROBE_INTERVAL = 20 * MILLISECOND;
/** After the hold-down interval of the first computations, so that only R5 is late. */
const cutAt = 11 * SECOND;

/** A ring of five routers, cost 10, SPF without initial delay as in FRR: R1–R2 is cut while R5 is slow to compute. */
export const ring = routingScenario({
  id: 'routing-ring',
  text: {
    en: {
      title: 'OSPF: a routing loop that ends by itself',
      watch:
        'R1–R2 is cut at 11 s. R5 recomputes its routes half a second late. Until then, R1 and R5 send packets for R2 back and forth.',
      try: 'Step to the cut and follow one probe until its TTL is used up. Then take R5’s extra delay away: no probe circles any more.',
    },
    zh: {
      title: 'OSPF：会自行消失的路由环路',
      watch: '11 s 时 R1–R2 被切断。R5 晚半秒才重新算出路由，在此之前，R1 和 R5 会把发往 R2 的数据包来回转发。',
      try: '单步走到断线处，跟踪一个探测包，直到它的 TTL 耗尽。再去掉 R5 的额外延迟：探测包不再绕圈。',
    },
  },
  suggestion: { set: { lateBy: 0 }, expect: ['failed < 0.2 * before', 'delayP99Ms < 10'] },
  nodes: ['R1', 'R2', 'R3', 'R4', 'R5'].map(plainNode),
  links: [
    ['R1', 'R2'],
    ['R2', 'R3'],
    ['R3', 'R4'],
    ['R4', 'R5'],
    ['R5', 'R1'],
  ].map(([a, b]) => link(a!, b!, { cost: 10, latency: 500 * MICROSECOND })),
  processes: linkStateWithProbe(
    'R1',
    'R2',
    { spfInitial: 0, spfShort: 50 * MILLISECOND, lateRouter: 'R5', lateBy: 500 * MILLISECOND },
    { interval: PROBE_INTERVAL },
  ),
  parameters: [
    ...usualParameters,
    { sets: [{ protocol: 'link-state', config: 'lateRouter' }] },
    { sets: [{ protocol: 'link-state', config: 'lateBy' }], maximum: 60 * SECOND },
  ],
  interventions: [{ id: 'cut-R1-R2', at: { time: cutAt, done: 0, order: 0 }, do: { kind: 'cut', link: 'R1-R2' } }],
  horizon: 45 * SECOND,
  opening: { time: cutAt - 5 * MILLISECOND, speed: 0.005, select: 'R5' },
});
