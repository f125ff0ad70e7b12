import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { linkStateWithStreams, plainNode, routingScenario, streamParameters } from './build.ts';

const STREAMS = [1, 2, 3, 4, 5, 6];
const WAYS = [1, 2, 3];

/** Six streams, and three ways of equal cost between the two routers that they pass. */
export const equalPaths = routingScenario({
  id: 'routing-equal-paths',
  text: {
    en: {
      title: 'ECMP: six flows hashed onto three paths',
      watch:
        'L has three equal-cost paths to R. A hash of sender and receiver assigns each stream to one of them, so that its packets stay in order.',
      try: 'Cut L–M1 and see where its streams go. Do streams that never used M1 change their path too?',
    },
    zh: {
      title: '等价多路径：六条流散列到三条路上',
      watch:
        '从 L 到 R 有三条等价路径。每个数据流固定走其中一条，这样数据包不会乱序；走哪条，由发送方和接收方的哈希值决定。',
      try: '切断 L–M1，看原来经过它的数据流改走哪条路径。原本不经过 M1 的数据流，路径会不会也改变？',
    },
  },
  suggestion: { do: [{ kind: 'cut', link: 'L-M1' }], expect: ['failed >= 1', 'state = healthy'] },
  nodes: [
    ...STREAMS.map((at) => ({ ...plainNode(`S${at}`), drawn: { x: 0, y: 70 * at } })),
    { ...plainNode('L'), drawn: { x: 180, y: 245 } },
    ...WAYS.map((at) => ({ ...plainNode(`M${at}`), drawn: { x: 360, y: 140 * at - 35 } })),
    { ...plainNode('R'), drawn: { x: 540, y: 245 } },
    ...STREAMS.map((at) => ({ ...plainNode(`D${at}`), drawn: { x: 720, y: 70 * at } })),
  ],
  links: [
    ...STREAMS.map((at) => link(`S${at}`, 'L', { latency: MILLISECOND })),
    ...WAYS.flatMap((at) => [
      link('L', `M${at}`, { latency: 5 * MILLISECOND }),
      link(`M${at}`, 'R', { latency: 5 * MILLISECOND }),
    ]),
    ...STREAMS.map((at) => link('R', `D${at}`, { latency: MILLISECOND })),
  ],
  processes: linkStateWithStreams(
    STREAMS.map((at) => [`S${at}`, `D${at}`] as const),
    { interval: 20 * MILLISECOND },
  ),
  parameters: streamParameters,
  horizon: 30 * SECOND,
  opening: { time: 11 * SECOND, speed: 0.02, select: 'L' },
});
