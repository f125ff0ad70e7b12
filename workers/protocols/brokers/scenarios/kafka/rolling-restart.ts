import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** Each broker in turn is stopped and started again. */
export const rollingRestart = kafkaScenario({
  id: 'broker-kafka-rolling-restart',
  text: {
    en: {
      title: 'Kafka rolling restart: hand over before stopping',
      watch:
        'Each broker in turn is stopped for 6 s. In A it just exits: it still counts as a leader and as in sync, so orders wait until it is back. In B it shuts down in a controlled way, as Kafka does by default: others lead its partitions first, and orders hardly wait. Once back in sync, preferred leaders return at the controller’s next check, here every 10 s.',
      try: 'Compare how long orders wait. In B, stop b2 while b3 is still down: why are orders refused?',
    },
    zh: {
      title: 'Kafka 滚动重启：先移交，再停机',
      watch:
        '三个 broker 轮流停机 6 s。A 里它直接退出，却仍被当作领导者和同步副本，订单只能等它回来。B 里它按 Kafka 的默认做法受控关闭：分区先交给别的 broker，订单几乎不用等。控制器定期检查（这里每 10 s 一次），把分区交还给已重新同步的首选领导者。',
      try: '比较两边订单的等待时间。在 B 里趁 b3 还没恢复就停止 b2：订单为什么被拒绝？',
    },
  },
  suggestion: { in: 'B', at: 5 * SECOND, do: [{ kind: 'stop', node: 'b2' }], expect: ['delayP99Ms > 5 * before'] },
  producers: ['shop'],
  consumers: ['c1'],
  config: {
    publishRate: 4,
    messageKeys: ['ned', 'ben', 'eve', 'tom', 'dee', 'ada'],
    handling: [10 * MILLISECOND],
    'controlled.shutdown.enable': false,
    'leader.imbalance.check.interval.seconds': 10,
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: ['controlled.shutdown.enable', 'min.insync.replicas', 'acks'],
  interventions: ['b3', 'b2', 'b1'].flatMap((node, turn) => [
    happens(`${node} stops`, (3 + 12 * turn) * SECOND, { kind: 'stop', node }),
    happens(`${node} starts`, (9 + 12 * turn) * SECOND, { kind: 'restart', node }),
  ]),
  horizon: 45 * SECOND,
  opening: { time: 2800 * MILLISECOND, speed: 0.5, beside: { 'controlled.shutdown.enable': true } },
});
