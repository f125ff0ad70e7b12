import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { abileneTopology } from '../../shared/scenarios/abilene.ts';
import { linkStateWithProbe, routingScenario, usualParameters } from './build.ts';

/** A probe takes 29 ms, so three are under way at any time. */
const PROBE_INTERVAL = 10 * MILLISECOND;

/** Link-State routing on the Abilene backbone. */
export const abilene = routingScenario({
  id: 'routing-abilene',
  text: {
    en: {
      title: 'OSPF: traffic reroutes after a cut',
      watch:
        'The Abilene backbone of 2004: eleven routers, with link costs as commonly cited. Each floods its links to all others, then computes its own routes.',
      try: 'Probes travel from Seattle to New York on the cheapest route. What if a link on it breaks?',
    },
    zh: {
      title: 'OSPF：断线之后流量改道',
      watch:
        '2004 年的 Abilene 骨干网：十一台路由器，链路代价取常见引用值。每台路由器先泛洪自己的链路状态，再独立计算路由。',
      try: '探测包沿代价最低的路径从 Seattle 发往 New York。如果途中有一条链路断了呢？',
    },
  },
  suggestion: {
    do: [{ kind: 'cut', link: 'DNVR-KSCY' }],
    expect: ['failed >= 1', 'delayMeanMs > before', 'state = healthy'],
  },
  ...abileneTopology,
  processes: linkStateWithProbe('STTL', 'NYCM', {}, { interval: PROBE_INTERVAL }),
  parameters: usualParameters,
  // By then every router has been quiet for the hold-down interval, so a cut is answered at once.
  opening: { time: 10.3 * SECOND, speed: 0.01 },
});
