import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { abileneTopology } from '../../shared/scenarios/abilene.ts';
import { linkStateWithProbe, routingScenario, usualParameters } from './build.ts';

const PROBE_INTERVAL = 50 * MILLISECOND;

/** Link-State routing on the Abilene backbone. */
export const abilene = routingScenario({
  id: 'routing-abilene',
  text: {
    en: {
      title: 'OSPF: traffic reroutes after a cut',
      watch:
        'The Abilene backbone of 2004: eleven routers, with link costs as commonly cited. Each floods its links to all others, then computes its own routes.',
      try: 'Cut Denver–Kansas City (DNVR–KSCY): the probes from Seattle to New York are lost until the routers have recomputed their routes.',
    },
    zh: {
      title: 'OSPF：断线之后流量改道',
      watch:
        '2004 年的 Abilene 骨干网：十一台路由器，链路代价取常见引用值。每台路由器先泛洪自己的链路状态，再独立计算路由。',
      try: '切断 Denver–Kansas City（DNVR–KSCY）：在路由器重新计算路由之前，从 Seattle 发往 New York 的探测包都会丢失。',
    },
  },
  ...abileneTopology,
  processes: linkStateWithProbe('STTL', 'NYCM', {}, { interval: PROBE_INTERVAL }),
  parameters: usualParameters,
  // By then every router has been quiet for the hold-down interval, so a cut is answered at once.
  opening: { time: 10.3 * SECOND, speed: 0.01, select: 'IPLS' },
});
