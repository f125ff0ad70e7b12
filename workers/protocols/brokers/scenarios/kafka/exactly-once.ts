import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** A program reads orders and writes bills. It dies between the two. */
export const exactlyOnce = kafkaScenario({
  id: 'broker-exactly-once',
  text: {
    en: {
      title: 'Kafka transactions: exactly once',
      watch:
        'The billing program reads orders and writes a bill for each. It crashes after writing some bills, but before committing its offsets. In A it begins again at the last commit, and writes these bills a second time. In B bills and offsets share one transaction: the unfinished transaction is aborted, and the consumer “books” never sees its bills.',
      try: 'Count the duplicate bills that “books” handles. Then crash billing at other moments: can you get a duplicate bill in B?',
    },
    zh: {
      title: 'Kafka 事务：精确一次',
      watch:
        'billing 程序读订单，为每份订单写一张账单。它写了几张账单之后、提交偏移量之前崩溃了。A 里它从上次提交处重来，这几张账单又写了一遍。B 里账单和偏移量属于同一个事务：未提交的事务被中止，消费者 books 看不到其中的账单。',
      try: '数一数 books 处理了多少张重复的账单。再让 billing 在别的时刻崩溃：你能让 B 出现重复账单吗？',
    },
  },
  suggestion: {
    label: { en: 'Crash billing once more', zh: '让 billing 再崩溃一次' },
    in: 'B',
    at: 15.5 * SECOND,
    do: [
      { kind: 'crash', node: 'billing' },
      { kind: 'restart', node: 'billing' },
    ],
    expect: ['outputsDuplicated = 0', 'delayMeanMs > before'],
  },
  producers: ['shop'],
  consumers: ['billing', 'books'],
  config: {
    output: 'bills',
    'num.partitions': 1,
    publishRate: 10,
    handling: [40 * MILLISECOND, 5 * MILLISECOND],
    'max.poll.records': 5,
    'session.timeout.ms': 6000,
    'auto.commit.interval.ms': 2000,
    'group.initial.rebalance.delay.ms': 100,
  },
  others: [['books', { topic: 'bills', output: '', 'group.id': 'books', 'isolation.level': 'read_committed' }]],
  parameters: ['transactional.id', 'auto.commit.interval.ms', 'max.poll.records', 'publishRate'],
  interventions: [
    happens('crash', 5650 * MILLISECOND, { kind: 'crash', node: 'billing' }),
    happens('restart', 7 * SECOND, { kind: 'restart', node: 'billing' }),
  ],
  horizon: 25 * SECOND,
  opening: { time: 5500 * MILLISECOND, speed: 0.1, beside: { 'transactional.id': 'billing' } },
});
