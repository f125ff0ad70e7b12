import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { abilene } from './abilene.ts';
import { fullExchange, linkStateWithProbe, routingScenario, usualParameters } from './build.ts';

const cutAt = 11 * SECOND;

/** Abilene in two parts: only two of its lines lead from the west to the east. */
export const twoCuts = routingScenario({
  id: 'routing-two-cuts',
  text: {
    en: {
      title: 'OSPF: a network partition heals',
      watch:
        'Both links between west and east are cut at 11 s. At 25 s one is restored, and its ends exchange the LSAs that each side missed. The other routers use the link 10 s later: they wait 5 s for a retransmitted LSA and 5 s for the SPF back-off.',
      try: 'Step to the moment at which Denver (DNVR) and Kansas City (KSCY) become neighbours again: who asks whom for which LSAs?',
    },
    zh: {
      title: 'OSPF：网络分区后重新合并',
      watch:
        'Abilene 只有两条线路连接东西两边，11 s 时同时断开。25 s 时其中一条修复，两端的路由器互相补上缺少的 LSA。其他路由器要再过 10 s 才用上它：等待 LSA 重传用 5 s，SPF 退避再用 5 s。',
      try: '单步走到 Denver（DNVR）和 Kansas City（KSCY）重新建立邻接关系的时刻：谁向谁请求了哪些 LSA？',
    },
  },
  suggestion: { at: 25 * SECOND, expect: [noted('link-state.carrier-back'), 'state = healthy'] },
  nodes: abilene.topology.nodes,
  links: abilene.topology.links,
  processes: linkStateWithProbe('STTL', 'NYCM', fullExchange, { interval: 50 * MILLISECOND }),
  parameters: usualParameters,
  interventions: [
    happens('two-cuts', cutAt, { kind: 'partition', cuts: [{ link: 'DNVR-KSCY' }, { link: 'HSTN-LOSA' }] }),
    happens('mended', 25 * SECOND, { kind: 'restore', link: 'DNVR-KSCY' }),
  ],
  horizon: 60 * SECOND,
  opening: { time: cutAt - 20 * MILLISECOND, speed: 0.02, select: 'DNVR' },
});
