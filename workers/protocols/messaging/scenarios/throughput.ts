import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { linkParameters, parametersFor } from '../../shared/scenarios/builder.ts';
import { countOf } from '../../shared/scenarios/question.ts';
import { linksNamed, placed } from '../../shared/scenarios/topology.ts';
import { messageScenario, patternsCluster } from './build.ts';

/** A link carries 25 messages a second, and three more can wait. */
const links = linksNamed(['A-B', 'C-D'], { latency: 20 * MILLISECOND, bandwidth: 200_000, queue: 4000, loss: 0.2 });

const config = {
  manner: 'asynchronous',
  bytes: 1000,
  rate: 10,
  handling: [MILLISECOND],
  timeout: 250 * MILLISECOND,
  retries: 2,
};

export const throughput = messageScenario({
  id: 'message-throughput',
  text: {
    en: {
      title: 'Throughput and reliability: a link that loses messages',
      watch:
        'Two links lose a fifth of their packets. A sends each message once. C sends it again if no acknowledgement comes.',
      try: 'If A sends four times as many messages, do four times as many arrive?',
    },
    zh: {
      title: '吞吐量与可靠性：会丢包的链路',
      watch: '两条链路都会丢掉五分之一的分组。A 每条消息只发一次；C 收不到确认就重传。',
      try: '如果 A 发出四倍的消息，送达的也是四倍吗？',
    },
  },
  suggestion: {
    label: { en: 'Send 40 a second', zh: '每秒发 40 条' },
    set: { rate: 40 },
    answer: {
      en: 'No: {arrived} instead of {before.arrived}. The link carries only 25 a second, and drops what does not fit into its queue.',
      zh: '不是：只从 {before.arrived} 条增加到 {arrived} 条。链路每秒最多传 25 条，队列里放不下的都被丢弃。',
    },
    figures: [countOf('arrived', 'patterns.handled', { node: 'B' }, 'Delivered to B', '送达 B 的消息')],
    expect: ['arrived > before', 'arrived < 3 * before'],
  },
  topology: { nodes: placed(['A', 0, 0], ['B', 240, 0], ['C', 0, 120], ['D', 240, 120]), links },
  processes: [
    patternsCluster('once', ['A'], ['B'], config),
    patternsCluster('again', ['C'], ['D'], { ...config, delivery: 'exactly-once' }),
  ],
  parameters: [
    ...parametersFor('patterns', ['rate', 'retries', 'bytes', 'timeout']),
    ...linkParameters(['loss', 'bandwidth'], links[0]!.directions[0]),
  ],
  horizon: 4 * SECOND,
  opening: { time: SECOND, speed: 0.2 },
});
