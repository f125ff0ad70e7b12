import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { kafkaScenario } from './build.ts';

/** Of each key only the newest message stays. */
export const compaction = kafkaScenario({
  id: 'broker-compaction',
  text: {
    en: {
      title: 'Kafka log compaction: the newest of each key',
      watch:
        'The sensors of five rooms report their temperature. The topic is compacted: from time to time the brokers clean all but the last segment of the log, and keep only the newest message of each room. Offsets stay as they are, so the log has gaps, which the lag counts too. The display connects late, and still learns the last temperature of every room.',
      try: 'Run it again with log.cleanup.policy=delete, and compare how many messages the display has to read. Or select the sensors and delete a key: they send a tombstone.',
    },
    zh: {
      title: 'Kafka 日志压缩：每个键只留最新值',
      watch:
        '五个房间的传感器报告温度。这个主题会压实：除了正在写入的日志段，broker 会不时清理，给每个房间只留最新的一条消息。偏移量不变，所以日志里会有空洞，积压量把空洞也算在内。显示屏较晚才连接，仍能知道每个房间最后的温度。',
      try: '把 log.cleanup.policy 改成 delete 重新运行，比较显示屏要读多少条消息。也可以在传感器上删除一个键：它会发送一条墓碑消息。',
    },
  },
  suggestion: { set: { 'log.cleanup.policy': 'delete' }, expect: ['messagesHandled > 2 * before'] },
  producers: ['sensors'],
  consumers: ['display'],
  config: {
    topic: 'temperatures',
    'group.id': 'display',
    'num.partitions': 1,
    publishRate: 4,
    messageBytes: 4,
    // Some rooms report more often than others, which leaves gaps between the survivors.
    messageKeys: ['loft', 'hall', 'bath', 'hall', 'den', 'hall', 'bath', 'shed', 'hall'],
    handling: [5 * MILLISECOND],
    // Lag is counted from the committed offset: with 5 s it would grow until the horizon.
    'auto.commit.interval.ms': 1000,
    'log.cleanup.policy': 'compact',
    'log.segment.bytes': 250,
    'log.cleaner.backoff.ms': 500,
    'log.cleaner.min.cleanable.ratio': 0.1,
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: [
    'log.cleanup.policy',
    'log.segment.bytes',
    'log.cleaner.min.cleanable.ratio',
    'log.cleaner.backoff.ms',
    'messageKeys',
  ],
  late: [['display', 15 * SECOND]],
  horizon: 20 * SECOND,
  opening: { time: 14_600 * MILLISECOND, speed: 0.1 },
});
