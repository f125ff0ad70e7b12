import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';

/** Keys, partitions and a consumer group. */
export const keysAndPartitions: CourseLesson = {
  id: 'keys-and-partitions',
  scenario: 'broker-partitions',
  title: { en: 'Kafka: where does an order go?', zh: 'Kafka：订单去了哪里？' },
  steps: [
    {
      when: { note: 'kafka.append' },
      says: {
        en: 'Kafka stores messages in logs: lists that only grow at the end. The servers b1 to b3 are its brokers. The shop, a producer, writes to the topic “orders”, which is split into three logs, its partitions.',
        zh: 'Kafka 把消息存进“日志”，也就是只能在末尾追加的列表。b1 到 b3 是它的服务器，叫 broker。商店是“生产者”，往主题 orders 里写订单；这个主题分成三份日志，每份叫一个“分区”。',
      },
    },
    {
      when: { note: 'kafka.assigned', slots: { node: 'c1' } },
      says: {
        en: 'c1 and c2 are consumers: they read the orders. They form a group, in which each partition has exactly one reader. c1 gets partitions 0 and 1, c2 gets partition 2.',
        zh: 'c1 和 c2 是读取订单的“消费者”，同属一个“消费者组”。在组内，每个分区只由一个成员读取：c1 分到分区 0 和 1，c2 分到分区 2。',
      },
    },
    {
      when: { note: 'kafka.append', slots: { number: 5 } },
      says: {
        en: 'Each order has a key, here the customer’s name. The first order of ada went to partition 2, and partition 0 is still empty. Where does her next order go?',
        zh: '每个订单都有一个“键”，这里是顾客的名字。ada 的第一个订单进了分区 2，分区 0 还空着。她的下一个订单会进哪个分区？',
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
          en: 'The partition is computed from the key and the number of partitions, so the orders of one customer stay in sequence.',
          zh: '分区由键和分区数算出来，所以同一位顾客的订单总在同一个分区里，顺序不会乱。',
        },
      },
    },
    {
      when: { note: 'broker.work', slots: { key: 'ada' } },
      says: {
        en: '{node} reads that order at offset {offset}: its position in the partition. Reading removes nothing; a group only remembers how far it has come.',
        zh: '{node} 读到这个订单，它的“偏移量”是 {offset}，也就是在分区里的位置。读取不会删除消息，消费者组只记下自己读到了哪里。',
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
      when: { note: 'kafka.assigned', slots: { node: 'c1' } },
      says: {
        en: 'c2 has left, and the group has shared out the partitions again: a rebalance. In short: in Kafka the key picks the partition, each partition keeps its order, and a group divides the partitions among its members.',
        zh: 'c2 退出后，组内重新分配了分区，这叫“再均衡”。小结：在 Kafka 里，键决定分区，分区内部保持顺序，消费者组把分区分给各个成员。',
      },
    },
  ],
};
