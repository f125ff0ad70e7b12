import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';

/** Keys, partitions and a consumer group. */
export const keysAndPartitions: CourseLesson = {
  id: 'keys-and-partitions',
  scenario: 'broker-partitions',
  title: { en: 'Kafka: where does an order go?', zh: 'Kafka：订单去了哪里？' },
  steps: [
    {
      view: { kind: 'queues', alone: true },
      when: { note: 'kafka.append' },
      says: {
        en: 'Kafka splits the shop’s orders into partitions: logs that only grow at the end.',
        zh: 'Kafka 把商店的订单分到几个分区，每个分区都是只在末尾追加的日志。',
      },
    },
    {
      when: { note: 'kafka.assigned', slots: { node: 'c1' } },
      says: {
        en: 'The consumers c1 and c2 form a group, in which each partition has exactly one reader.',
        zh: '消费者 c1 和 c2 同属一个组，组内每个分区只由一个成员读取。',
      },
    },
    {
      view: { kind: 'queues', mark: 'ada', alone: true },
      when: { note: 'kafka.append', slots: { number: 5 } },
      says: {
        en: 'An order’s key is its customer, and partition 0 is still empty: where does ada’s next order go?',
        zh: '订单的键是顾客的名字，分区 0 还空着：ada 的下一个订单会进哪个分区？',
      },
      question: {
        choices: [
          {
            says: { en: 'Partition 0', zh: '分区 0' },
            facts: [{ kind: 'notes', note: 'broker.publish', slots: { key: 'ada', index: 0 }, from: 1 }],
          },
          {
            says: { en: 'Partition 1', zh: '分区 1' },
            facts: [{ kind: 'notes', note: 'broker.publish', slots: { key: 'ada', index: 1 }, from: 1 }],
          },
          {
            says: { en: 'Partition 2', zh: '分区 2' },
            facts: [{ kind: 'notes', note: 'broker.publish', slots: { key: 'ada', index: 2 }, from: 1 }],
          },
        ],
        reveal: { note: 'kafka.append', slots: { key: 'ada' } },
        explains: {
          en: 'The same key has the same hash, so it always lands in the same partition.',
          zh: '键相同，哈希值就相同，所以总是进同一个分区。',
        },
      },
    },
    {
      when: { note: 'broker.work', slots: { key: 'ada' } },
      says: {
        en: '{node} reads ada #{number} after her earlier orders: they share one partition and one reader.',
        zh: '{node} 读完 ada 之前的订单才读 ada #{number}：同一个分区只由它读取，顺序不会乱。',
      },
    },
    {
      says: {
        en: 'Shut down one node so that c1 reads all three partitions.',
        zh: '让一个节点优雅停机，使 c1 接手全部三个分区。',
      },
      do: [{ kind: 'stop', node: 'c2' }],
      task: {
        goal: [
          {
            kind: 'notes',
            note: 'kafka.assigned',
            slots: { node: 'c1', partitions: ['orders-0', 'orders-1', 'orders-2'] },
            from: 1,
          },
        ],
        missed: [
          {
            en: 'c1 has not been given all three partitions. For that, it must be the only member of its group.',
            zh: 'c1 没有分到全部三个分区。组里只剩它一个成员才行。',
          },
        ],
        allow: [{ kind: 'action', action: 'stop', max: 1 }],
      },
    },
    {
      view: { kind: 'queues', alone: true },
      when: { note: 'kafka.assigned', slots: { node: 'c1' } },
      says: {
        en: 'In short: the key picks the partition, and a group shares out the partitions among its members.',
        zh: '小结：键决定分区，消费者组再把分区分给各个成员。',
      },
    },
  ],
};
