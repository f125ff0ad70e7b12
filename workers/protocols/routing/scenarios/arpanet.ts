import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { city, fibreLinks } from '../../shared/scenarios/topology.ts';
import { linkStateWithProbe, routingScenario, usualParameters } from './build.ts';

/** Leased lines of 50 kb/s. */
const BANDWIDTH = 50_000;
const PROBE_INTERVAL = 500 * MILLISECOND;

/** The ARPANET of December 1969: four IMPs, four lines. Its routing was another one; the lines are theirs. */
export const arpanet = routingScenario({
  id: 'routing-arpanet-1969',
  text: {
    en: {
      title: 'Transmission delay: the ARPANET at 50 kb/s',
      watch:
        'The ARPANET of December 1969. On its slow lines, a packet’s transmission takes longer than its propagation. The routing protocol is a modern one.',
      try: 'Cut Menlo Park–Salt Lake City (SRI–UTAH), the only line to UTAH: the other routers learn that UTAH is unreachable.',
    },
    zh: {
      title: '发送时延：50 kb/s 的 ARPANET',
      watch: '1969 年 12 月的 ARPANET：线路很慢，数据包的发送时延大于传播时延。路由协议是现代的。',
      try: '切断 Menlo Park–Salt Lake City（SRI–UTAH），这是通往 UTAH 的唯一线路：其他路由器随后都会得知 UTAH 不可达。',
    },
  },
  suggestion: {
    do: [{ kind: 'cut', link: 'SRI-UTAH' }],
    expect: [noted('link-state.spf-lost', { to: 'UTAH' }, { from: 3 }), 'state = stalled'],
  },
  nodes: [
    city('UCLA', 'Los Angeles', 34.069, -118.445),
    city('SRI', 'Menlo Park', 37.457, -122.177),
    city('UCSB', 'Santa Barbara', 34.414, -119.849),
    city('UTAH', 'Salt Lake City', 40.765, -111.845),
  ],
  links: fibreLinks(BANDWIDTH, [
    ['UCLA', 'SRI', 1, 3_157],
    ['UCLA', 'UCSB', 1, 841],
    ['SRI', 'UCSB', 1, 2_487],
    ['SRI', 'UTAH', 1, 6_022],
  ]),
  processes: linkStateWithProbe('UCLA', 'UTAH', {}, { interval: PROBE_INTERVAL, size: 500 }),
  parameters: usualParameters,
  opening: { time: 11 * SECOND, speed: 0.1, select: 'SRI' },
});
