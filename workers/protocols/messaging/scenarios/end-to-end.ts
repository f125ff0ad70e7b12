import { MILLISECOND } from '../../../core/model/time.ts';
import { figure } from '../../shared/scenarios/question.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

/** 1,200 km of fibre take 6 ms; 8,192 bytes take 6.55 ms at 10 Mb/s. */
export const endToEnd = patternsScenario({
  id: 'message-end-to-end',
  text: {
    en: {
      title: 'Delay: transmission, propagation and queueing',
      watch:
        'The truck sends its readings to the depot, 1,200 km away. A bit travels for 6 ms, and putting a whole message on the link takes 6.55 ms.',
      try: 'Does a link with ten times the bandwidth deliver a message ten times sooner?',
    },
    zh: {
      title: '时延：发送、传播和排队',
      watch: '卡车把读数发给 1,200 km 外的仓库。一个比特走完全程要 6 ms，把整条消息发到链路上要 6.55 ms。',
      try: '带宽变成十倍，消息也会快十倍吗？',
    },
  },
  suggestion: {
    label: { en: 'Set the link to 100 Mb/s', zh: '把链路设为 100 Mb/s' },
    set: { bandwidth: 100_000_000 },
    answer: {
      en: 'No: {messageDelayMeanMs} instead of {before.messageDelayMeanMs}. Bandwidth shortens only the transmission, not the time that a bit travels.',
      zh: '不会：只是从 {before.messageDelayMeanMs} 降到 {messageDelayMeanMs}。带宽只缩短发送时延，传播时延不变。',
    },
    figures: [figure('messageDelayMeanMs', 'Delay', '时延')],
    expect: ['messageDelayMeanMs < before', 'messageDelayMeanMs > 0.2 * before'],
  },
  nodes: placed(['truck', 0, 0], ['depot', 240, 0]),
  links: [link('truck', 'depot', { latency: 6 * MILLISECOND, bandwidth: 10_000_000 })],
  config: { senders: ['truck'], receivers: ['depot'], bytes: 8192, rate: 20, handling: [5 * MILLISECOND] },
  parameters: ['manner', 'bytes', 'rate', 'handling', 'window', 'delivery'],
  quantities: ['latency', 'bandwidth'],
  horizon: 240 * MILLISECOND,
  opening: { time: 49 * MILLISECOND, speed: 0.001 },
});
