import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { gossipScenario } from './gossip-build.ts';

/** One member has news, and everybody tells three others in each round. */
export const rumours = gossipScenario({
  id: 'coordination-rumours',
  text: {
    en: {
      title: 'Gossip: a rumour reaches thirty members',
      watch:
        'At 1.1 s m1 starts a rumour. Every 200 ms, each member that knows it tells three others at random, until it has sent it eight times. The chart compares its spread with the formula.',
      try: 'Let each member tell one other per round instead of three. How many more rounds does the rumour need? It outruns the formula, which is only an estimate and leaves out that pings carry it too.',
    },
    zh: {
      title: 'Gossip：一条消息传遍三十个成员',
      watch:
        '1.1 s 时，m1 有一条消息要让所有成员知道。每轮 200 ms，知道的成员各自随机告诉三个成员，传满八次为止。图表把实际的传播比例与公式对照。',
      try: '把每轮通知的成员数从三个改成一个。传遍集群要多用几轮？实际比公式预计的快：公式只是估算，也没有计入 Ping 捎带的消息。',
    },
  },
  suggestion: { set: { gossipNodes: 1 }, expect: ['done < before', noted('gossip.event', {}, { from: 20 })] },
  members: 30,
  config: { stagger: false },
  parameters: [
    'gossipNodes',
    'gossipInterval',
    'retransmitMult',
    'stagger',
    { sets: [{ protocol: 'link', config: 'loss' }] },
  ],
  workload: [{ time: 1100 * MILLISECOND, node: 'm1', request: { kind: 'event', name: 'deploy' } }],
  horizon: 20 * SECOND,
  opening: { time: 1150 * MILLISECOND, speed: 0.1 },
});
