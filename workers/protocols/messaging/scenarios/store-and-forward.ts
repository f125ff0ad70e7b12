import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { linkParameters, onAllNodes, parametersFor } from '../../shared/scenarios/builder.ts';
import { figure } from '../../shared/scenarios/question.ts';
import { linksNamed, placed } from '../../shared/scenarios/topology.ts';
import { messageScenario } from './build.ts';

/** 2,000 km of fibre take 10 ms; 25 kB take 20 ms at 10 Mb/s. */
const links = linksNamed(['A-R1', 'R1-R2', 'R2-B'], { latency: 10 * MILLISECOND, bandwidth: 10_000_000 });

export const storeAndForward = messageScenario({
  id: 'message-store-and-forward',
  text: {
    en: {
      title: 'Store and forward: one message, or packets',
      watch: 'A sends 25 kB to B over three links: first in one piece, and then as five packets.',
      try: 'Does the message arrive sooner still if its packets are smaller?',
    },
    zh: {
      title: '存储转发：整个发送，还是分组发送',
      watch: 'A 经三段链路向 B 发送 25 kB：先整个发送，再分成五个分组发送。',
      try: '如果分组更小，消息会到得更早吗？',
    },
  },
  suggestion: {
    label: { en: 'Use packets of 1,250 bytes', zh: '改用 1,250 字节的分组' },
    set: { packetBytes: [0, 1250] },
    answer: {
      en: 'Yes: {lastDelayMs} instead of {before.lastDelayMs}. Each router waits for one whole packet, and a smaller one is there sooner.',
      zh: '会：从 {before.lastDelayMs} 降到 {lastDelayMs}。每个路由器都要先收完一个分组，分组越小，等得越短。',
    },
    figures: [figure('lastDelayMs', 'Delay', '时延')],
    expect: ['lastDelayMs < before'],
  },
  topology: { nodes: placed(['A', 0, 0], ['R1', 220, 0], ['R2', 440, 0], ['B', 660, 0]), links },
  processes: [onAllNodes('store-and-forward', { bytes: 25_000, packetBytes: [0, 5000], interval: 0.5 * SECOND })],
  parameters: [
    ...parametersFor('store-and-forward', ['bytes', 'packetBytes', 'interval']),
    ...linkParameters(['latency', 'bandwidth'], links[0]!.directions[0]),
  ],
  horizon: 1.2 * SECOND,
  opening: { time: 10 * MILLISECOND, speed: 0.02 },
});
