import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { crashAndRestart } from '../../../shared/scenarios/builder.ts';
import { figure, noted } from '../../../shared/scenarios/question.ts';
import { kafkaScenario } from './build.ts';

/** A program reads orders and writes bills. It dies between the two. */
export const exactlyOnce = kafkaScenario({
  id: 'broker-exactly-once',
  text: {
    en: {
      title: 'Kafka transactions: exactly once',
      watch:
        'billing writes a bill for each order, and books reads the bills. billing crashes before it commits, that is, tells Kafka how far it has got. In B, bills and commit are one transaction.',
      try: 'billing crashes and starts again. Does a transaction prevent duplicate bills?',
    },
    zh: {
      title: 'Kafka 事务：精确一次',
      watch:
        'billing 为每份订单写一张账单，账单由 books 读取。billing 还没提交（告诉 Kafka 处理到了哪里）就崩溃了。B 里写账单和提交同属一个事务。',
      try: 'billing 崩溃后重启。事务能避免重复的账单吗？',
    },
  },
  suggestion: {
    compares: true,
    answer: {
      en: 'Yes. Bills and offsets are committed together or not at all. Without a transaction, {before.outputsDuplicated} bills are written twice.',
      zh: '能。账单和偏移量要么一起提交，要么都不提交。不用事务时，有 {before.outputsDuplicated} 张账单写了两遍。',
    },
    figures: [figure('outputsDuplicated', 'Duplicate bills', '重复的账单')],
    expect: ['outputsDuplicated = 0', 'before.outputsDuplicated > 1', noted('kafka.decide', { form: 'commit' })],
  },
  consumers: ['billing', 'books'],
  config: {
    output: 'bills',
    'num.partitions': 1,
    publishRate: 5,
    handling: [40 * MILLISECOND, 5 * MILLISECOND],
    'max.poll.records': 5,
    'session.timeout.ms': 6000,
    'auto.commit.interval.ms': 2000,
    'group.initial.rebalance.delay.ms': 100,
  },
  others: [['books', { topic: 'bills', output: '', 'group.id': 'books', 'isolation.level': 'read_committed' }]],
  parameters: ['transactional.id', 'auto.commit.interval.ms', 'max.poll.records', 'publishRate'],
  interventions: crashAndRestart('billing', 3700 * MILLISECOND, 5 * SECOND),
  horizon: 25 * SECOND,
  opening: { time: 3500 * MILLISECOND, speed: 0.1, beside: { 'transactional.id': 'billing' } },
});
