import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { defaultDirection, type LinkSpec, type NodeId } from '../../../core/model/topology.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { fullExchange, plainNode, routingScenario, usualParameters } from './build.ts';

const SWITCH = 'LAN';
const ROUTERS = ['R1', 'R2', 'R3', 'R4', 'R5'] as const;
const offAt = 20 * SECOND;

/** Onto the segment it costs what the interface costs, and off it nothing (RFC 2328, section 2.1). */
const onto = (router: NodeId): LinkSpec => {
  const common = { ...defaultDirection, latency: 200_000 };
  return {
    ...link(router, SWITCH),
    directions: [
      { ...common, cost: 10 },
      { ...common, cost: 0 },
    ],
  };
};

const places: { readonly [id: string]: readonly [x: number, y: number] } = {
  R1: [0, 0],
  R2: [260, 0],
  R3: [520, 0],
  LAN: [260, 150],
  R4: [100, 300],
  R5: [420, 300],
};

/** Five routers behind one switch elect a designated router and a backup, which takes over when the first one dies. */
export const designatedRouter = routingScenario({
  id: 'routing-designated-router',
  text: {
    en: {
      title: 'OSPF: electing a designated router',
      watch:
        'Five routers share one Ethernet segment. They elect a designated router (DR) and a backup (BDR), and exchange databases only with those two. At 20 s the DR is switched off, and the backup takes its place. “10 / 0” is the cost onto the segment and off it.',
      try: 'R1 is neither DR nor BDR: how many of its neighbours are “Full”, and how many stay at “2-Way”?',
    },
    zh: {
      title: 'OSPF：选举指定路由器',
      watch:
        '五台路由器接在同一个以太网段上。它们选出指定路由器（DR）和备份（BDR），只和这两台交换数据库。20 s 时 DR 关机，由备份接替。“10 / 0”是进入和离开网段的代价。',
      try: 'R1 既不是 DR 也不是 BDR：它有几个邻居处于“Full”，几个停在“2-Way”？',
    },
  },
  suggestion: { at: 10 * SECOND, select: 'R1', expect: [noted('link-state.elected-self', { node: 'R4' })] },
  nodes: [...ROUTERS, SWITCH].map((id) => ({ ...plainNode(id), drawn: { x: places[id]![0], y: places[id]![1] } })),
  links: ROUTERS.map(onto),
  processes: [
    {
      protocol: 'link-state',
      nodes: 'all',
      config: { ...fullExchange, segments: [SWITCH], helloInterval: SECOND, deadInterval: 4 * SECOND },
    },
    {
      protocol: 'probe',
      nodes: ROUTERS,
      config: { from: 'R1', to: 'R2', interval: 50 * MILLISECOND, start: 5 * SECOND },
    },
  ],
  parameters: usualParameters,
  interventions: [happens('off', offAt, { kind: 'crash', node: 'R5' })],
  horizon: 45 * SECOND,
  opening: { time: 3900 * MILLISECOND, speed: 0.2 },
});
