import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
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
      try: 'Click a message on its way and press Drop. Then drop a receipt instead: what does Ben do with the message when it comes again?',
    },
    zh: {
      title: '消息确认：消息和它的回执',
      watch: 'Ann 每秒给 Ben 发两条消息，Ben 每收到一条就回一张回执。200 ms 内没有回执，Ann 就把消息再发一次。',
      try: '点一条在途的消息，选“丢弃”。再试着丢掉一张回执：同一条消息再次到来时，Ben 会怎么做？',
    },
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
