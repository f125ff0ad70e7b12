import {
  because,
  inA,
  inB,
  labelled,
  step,
  withAndWithout,
  type StepDrafts,
} from '../../shared/scenarios/key-steps.ts';

const shopAt = step('broker.publish', 'The shop sends order {number}.', 'shop 发出订单 {number}。');
const consumerAt = step('broker.handle', '{node} has got as far as order {number}.', '{node} 处理到了订单 {number}。');

export const kafkaSteps: StepDrafts = {
  'broker-partitions': withAndWithout([
    step('broker.publish', { key: 'ada' }),
    step('kafka.append', { key: 'ada' }),
    step('broker.work', { key: 'ada' }),
    step('broker.publish', { key: 'ben' }),
    step('broker.publish', { key: 'ada' }, 'The next order of ada goes the same way.', 'ada 的下一单仍进同一个分区。'),
  ]),
  'broker-dead-consumer': withAndWithout([
    'action.crash',
    'kafka.rebalance',
    'kafka.assigned',
    step('kafka.resume', { partition: 'orders-0' }),
    step(
      'broker.work',
      { partition: 'orders-0' },
      '{node} handles order {number}, the first after the last commit of c1.',
      '{node} 从 c1 上次提交之后的订单 {number} 开始处理。',
    ),
  ]),
  'broker-rebalance': {
    steps: [
      'kafka.rebalance',
      inA('kafka.revoke'),
      inB('broker.work', { node: 'c1', since: 7 }),
      inA('kafka.assigned', { node: 'c1' }),
      inB('kafka.revoke'),
      inB('kafka.resume', { node: 'c3' }),
    ],
  },
  'broker-lag': withAndWithout([
    shopAt,
    because(
      consumerAt,
      'The lag that Kafka reports also counts orders that are handled, but not yet committed.',
      'Kafka 报告的积压还包括已处理但尚未提交的订单。',
    ),
    step('kafka.assigned', { node: 'c2' }),
    step('broker.publish', { since: 25 }, 'The shop is at order {number}.', 'shop 已发到订单 {number}。'),
    step('broker.handle', 'By now, {node} is at order {number}.', '此时 {node} 处理到订单 {number}。'),
  ]),
  'broker-dead-leader': {
    steps: [
      'action.partition',
      labelled(
        ['confirms without a copy', '没有副本就确认'],
        inA('kafka.append', 'b1 confirms an order that no follower has.', '跟随者还没有副本，b1 就确认了订单。'),
      ),
      labelled(
        ['waits for the followers', '等待跟随者'],
        inB('kafka.append', 'b1 waits for its followers, and confirms nothing.', 'b1 要等跟随者，暂不确认。'),
      ),
      'action.crash',
      step('kafka.lead', { partition: 'orders-0' }),
      inB('kafka.send-again'),
      inA('broker.lose'),
    ],
  },
  'broker-unclean-election': {
    steps: [
      step(
        'action.crash',
        'b2, which has all orders, crashes.',
        '存有全部订单的 b2 崩溃。',
        'b3 has been down for a while.',
        'b3 此前已经停机。',
      ),
      step('action.crash', 'b1, the last in-sync replica, crashes too.', '最后一个同步副本 b1 也崩溃了。'),
      step('action.restart', 'b3 comes back, without the orders that it has missed.', 'b3 重启，缺少停机期间的订单。'),
      inA(
        'kafka.fence',
        'No in-sync replica is left, so the partition gets no leader.',
        '同步副本全部失效，分区选不出领导者。',
      ),
      inB('kafka.lead', { partition: 'orders-0' }),
      inB('kafka.diverged'),
    ],
  },
  'broker-exactly-once': {
    steps: [
      inB('kafka.commit', { form: 'transaction' }),
      'action.crash',
      inB('kafka.decide', { form: 'abort' }),
      inA('kafka.resume'),
      inB('kafka.resume'),
      inA(
        'broker.handle',
        { node: 'billing' },
        'billing writes a second bill for order {number}.',
        'billing 为订单 {number} 重复开了账单。',
      ),
    ],
  },
  'broker-replay': withAndWithout([
    'kafka.seek',
    step(
      'broker.work',
      { node: 'audit' },
      'audit reads the old order {number} again.',
      'audit 重新读到旧订单 {number}。',
    ),
    step(
      'broker.work',
      { node: 'c1' },
      'c1 has its own offset, and goes on with order {number}.',
      'c1 有自己的偏移量，继续处理订单 {number}。',
    ),
  ]),
  'broker-compaction': withAndWithout([
    'action.restart',
    'kafka.assigned',
    because(
      labelled(['reads the log from its start', '从头读取日志'], 'broker.work'),
      'It reads all that the log holds, and only compaction removes old temperatures.',
      '日志里有多少就得读多少，只有压缩才会清掉旧温度。',
    ),
    'broker.work',
    'broker.work',
  ]),
  'broker-topics': {
    stepsBefore: [
      'action.crash',
      'kafka.fence',
      step('kafka.lead', { partition: 'payments-0' }),
      'action.restart',
      step('kafka.lead', { node: 'b1' }),
      'kafka.diverged',
    ],
    steps: [
      'action.crash',
      'kafka.fence',
      step('kafka.lead', { partition: 'clicks-0' }),
      'action.restart',
      step('broker.work', { node: 'stats' }),
    ],
  },
  'broker-static-membership': {
    steps: [
      'action.stop',
      inA('kafka.rebalance'),
      inA('kafka.assigned'),
      'action.restart',
      inB('kafka.static'),
      inA('kafka.revoke', { node: 'c2' }),
    ],
  },
  'broker-consumer-protocol': {
    steps: [
      inA('kafka.rebalance'),
      inB('kafka.group-epoch'),
      inB('kafka.revoke'),
      inA('kafka.revoke'),
      inB('kafka.resume', { node: 'c3' }),
      inA('kafka.revoke', { node: 'c2' }),
      inA('kafka.resume', { node: 'c3' }),
    ],
  },
  'broker-controllers': {
    stepsBefore: [
      'action.crash',
      'action.crash',
      'kafka.fence',
      step('kafka.lead', { partition: 'orders-0' }),
      'kafka.send-again',
      'broker.handle',
    ],
    steps: [
      'action.crash',
      step('action.crash', { node: 'b1' }),
      step('action.crash', { node: 'b2' }),
      labelled(
        ['1 of 3 controllers: no majority', '控制器只剩 1/3：不过半'],
        step('raft.pre-election', { node: 'k3' }),
      ),
      labelled(
        ['{to} has no leader', '{to} 没有领导者'],
        step(
          'broker.publish',
          { since: 15 },
          'Order {number} waits: no controller can appoint a new leader.',
          '没有控制器能指定新的领导者，订单 {number} 只能等待。',
        ),
      ),
    ],
  },
  'broker-pipeline': {
    steps: [
      labelled(
        ['commits with bills unsent', '账单未发就提交'],
        inA(
          'kafka.commit',
          { node: 'billing' },
          'billing commits offsets while their bills are still unsent.',
          '账单还没发出，billing 就提交了偏移量。',
        ),
      ),
      inB(
        'kafka.commit',
        { node: 'billing' },
        'billing commits only after its bills are written.',
        '账单写入之后，billing 才提交偏移量。',
      ),
      'action.crash',
      inA(
        'kafka.resume',
        'billing resumes at offset {offset}, past the lost bills.',
        'billing 从偏移量 {offset} 继续，跳过了丢失的账单。',
      ),
      inB('kafka.resume'),
    ],
  },
  'broker-kafka-rolling-restart': {
    steps: [
      'action.stop',
      inB('kafka.shutdown'),
      inB('kafka.lead'),
      inB('broker.handle', 'Orders go on almost without a pause.', '订单几乎没有中断。'),
      'action.restart',
      because(
        labelled(['leads only after b3’s timeout', '等 b3 会话超时才接任'], inA('kafka.lead')),
        'b3 left without a word, so the partition had no working leader until now.',
        'b3 不告而别，这个分区直到现在才有可用的领导者。',
      ),
      inA(
        'broker.handle',
        'Only now do orders go on.',
        '订单这时才恢复处理。',
        'The other partitions had waited too, for the copies on b3.',
        '其他分区也在等 b3 上的副本。',
      ),
    ],
  },
};
