import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

/** A link that loses, doubles and delays, and what a sender and a receiver can promise over it. */
export const delivery = patternsScenario({
  id: 'message-delivery',
  text: {
    en: {
      title: 'Delivery guarantees: lost, duplicated, late',
      watch:
        'The link loses a fifth of all packets and duplicates a tenth. The shop sends each payment again until the bank has acknowledged it. If only the acknowledgement was lost, the bank gets the payment twice. In A it books it again (at least once). In B it recognises the message number and discards the duplicate (exactly once).',
      try: 'Let the shop in A send each payment only once: some are now missing, and only the link’s own duplicates are booked twice.',
    },
    zh: {
      title: '投递语义：丢失、重复和迟到',
      watch:
        '链路上五分之一的数据包会丢失，十分之一会重复。shop 重发每笔付款，直到 bank 确认。如果丢的只是确认，bank 其实已经收到：A 里它又记一次账（至少一次）；B 里它根据消息编号丢弃重复的一份（恰好一次）。',
      try: '让 A 里的 shop 每笔付款只发一次：有些付款就此丢失，只有链路自己复制的那些还会重复入账。',
    },
  },
  suggestion: {
    in: 'A',
    set: { delivery: 'at-most-once' },
    expect: [noted('patterns.again', {}, { to: 0 }), 'messagesAgain < before', 'messageReliability < 0.9'],
  },
  nodes: placed(['shop', 0, 0], ['bank', 240, 0]),
  links: [
    link('shop', 'bank', {
      latency: 10 * MILLISECOND,
      bandwidth: 10_000_000,
      loss: 0.2,
      duplication: 0.1,
      jitter: 4 * MILLISECOND,
    }),
  ],
  config: {
    manner: 'asynchronous',
    senders: ['shop'],
    receivers: ['bank'],
    rate: 25,
    bytes: 1250,
    window: 4,
    handling: [5 * MILLISECOND],
    delivery: 'at-least-once',
    timeout: 60 * MILLISECOND,
  },
  parameters: ['delivery', 'manner', 'rate', 'window', 'timeout', 'retries', 'order', 'handling', 'room'],
  horizon: 4 * SECOND,
  opening: { time: 100 * MILLISECOND, speed: 0.02, beside: { delivery: 'exactly-once' } },
});
