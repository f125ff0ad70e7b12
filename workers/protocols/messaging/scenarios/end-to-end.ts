import { MILLISECOND } from '../../../core/model/time.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

/** 1,200 km of fibre take 6 ms; 8,192 bytes take 6.55 ms at 10 Mb/s. */
export const endToEnd = patternsScenario({
  id: 'message-end-to-end',
  text: {
    en: {
      title: 'Delay: transmission, propagation and queueing',
      watch:
        'The truck sends its readings to the depot, 1,200 km away. The first bit needs 6 ms to get there, but the last bit leaves only after 6.55 ms: the transmission delay exceeds the propagation delay. Then the depot handles the message, and the answer travels back.',
      try: 'Click the message while it travels: you see the three parts of its delay. Then set the link to 100 Mb/s, and predict how long the message takes.',
    },
    zh: {
      title: '时延：发送、传播和排队',
      watch:
        '卡车把读数发给 1,200 km 外的仓库。第一个比特走完全程要 6 ms，而最后一个比特要到 6.55 ms 才发出：发送时延大于传播时延。随后仓库处理这条消息，应答再传回来。',
      try: '消息在途时点它一下，旁边会列出时延的三个部分。再把链路改成 100 Mb/s，预测这条消息要多久。',
    },
  },
  suggestion: {
    label: { en: 'Set the link to 100 Mb/s', zh: '把链路设为 100 Mb/s' },
    set: { bandwidth: 100_000_000 },
    expect: ['messageDelayMeanMs < 7'],
  },
  nodes: placed(['truck', 0, 0], ['depot', 240, 0]),
  links: [link('truck', 'depot', { latency: 6 * MILLISECOND, bandwidth: 10_000_000 })],
  config: { senders: ['truck'], receivers: ['depot'], bytes: 8192, rate: 20, handling: [5 * MILLISECOND] },
  parameters: ['manner', 'bytes', 'rate', 'handling', 'window', 'delivery'],
  quantities: ['latency', 'bandwidth'],
  horizon: 240 * MILLISECOND,
  opening: { time: 2 * MILLISECOND, speed: 0.001 },
});
