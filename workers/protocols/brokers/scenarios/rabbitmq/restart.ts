import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { rabbitScenario } from './build.ts';

/** The broker itself goes down, with persistent and transient messages in its queue. */
export const brokerRestart = rabbitScenario({
  id: 'broker-restart',
  text: {
    en: {
      title: 'RabbitMQ: what survives a broker crash',
      watch:
        'Odd-numbered messages are persistent, even-numbered ones are transient; the queue is durable. The broker crashes with some of each. When it is back, only the persistent ones are there, all marked as redelivered (select the broker), even those that were never delivered.',
      try: 'Step through two confirms: the shop waits longer for that of an odd message. Then make all of them persistent.',
    },
    zh: {
      title: 'RabbitMQ：broker 崩溃后还剩什么',
      watch:
        '奇数号消息是持久的，偶数号消息是非持久的；队列是持久的。broker 崩溃时两种消息都有。恢复之后只剩下持久消息，而且都标记为重新投递（选中 broker 可见），连从未投递过的也不例外。',
      try: '单步查看两次确认：奇数号消息的确认，商店要等得更久。再把所有消息都设为持久。',
    },
  },
  suggestion: {
    label: { en: 'Make all messages persistent', zh: '让所有消息都持久化' },
    set: { persistent: [true] },
    expect: ['messagesLost = 0'],
  },
  producers: ['shop'],
  consumers: ['w1'],
  config: { messages: 24, publishRate: 10, persistent: [true, false], handling: [300 * MILLISECOND], prefetch: 1 },
  parameters: ['persistent', 'confirms', 'fsync', 'prefetch'],
  interventions: [
    happens('crash', 1750 * MILLISECOND, { kind: 'crash', node: 'broker' }),
    happens('restart', 2500 * MILLISECOND, { kind: 'restart', node: 'broker' }),
  ],
  horizon: 20 * SECOND,
  opening: { time: 1400 * MILLISECOND, speed: 0.1 },
});
