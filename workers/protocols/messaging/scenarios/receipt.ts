import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

/** Two people and one link that loses nothing by itself: whatever gets lost, a hand has taken. */
export const receipt = patternsScenario({
  id: 'message-receipt',
  text: {
    en: {
      title: 'Acknowledgements: a message and its receipt',
      watch:
        'Ann sends Ben a message twice a second, and Ben confirms each one. Without a receipt within 200 ms, Ann sends the message again.',
      try: 'Drop a receipt: what does Ben do with the message when it comes again? You can also click any message on its way and press Drop.',
    },
    zh: {
      title: '消息确认：消息和它的回执',
      watch: 'Ann 每秒给 Ben 发两条消息，Ben 每收到一条就回一张回执。200 ms 内没有回执，Ann 就把消息再发一次。',
      try: '丢弃一个回执：同一条消息再来时，Ben 会怎么办？你也可以点击途中的任何消息，再按“丢弃”。',
    },
  },
  suggestion: {
    label: { en: 'Drop a receipt', zh: '丢弃一个回执' },
    at: { time: 0.5 * SECOND, note: 'patterns.handle' },
    do: [{ kind: 'drop-message', message: 'Ack' }],
    expect: [noted('patterns.again'), 'messagesAgain = 0'],
  },
  nodes: placed(['Ann', 0, 0], ['Ben', 240, 0]),
  links: [link('Ann', 'Ben', { latency: 40 * MILLISECOND })],
  config: {
    manner: 'asynchronous',
    senders: ['Ann'],
    receivers: ['Ben'],
    rate: 2,
    handling: [20 * MILLISECOND],
    delivery: 'exactly-once',
    timeout: 200 * MILLISECOND,
  },
  parameters: ['delivery', 'rate', 'timeout', 'retries', 'handling'],
  horizon: 10 * SECOND,
  opening: { time: 480 * MILLISECOND, speed: 0.05 },
});
