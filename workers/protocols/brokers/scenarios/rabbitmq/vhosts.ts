import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { countOf } from '../../../shared/scenarios/question.ts';
import { withOwnSettings } from '../build.ts';
import { queue, rabbitScenario } from './build.ts';

const limit = (length: number) => ({ pattern: '^work$', 'apply-to': 'queues', definition: { 'max-length': length } });

/** Two vhosts with the same queue and the same policy; an operator policy applies in one of them. */
const shared = rabbitScenario({
  id: 'broker-rabbitmq-vhosts',
  text: {
    en: {
      title: 'RabbitMQ vhosts: the same name, other limits',
      watch:
        'A virtual host (vhost) is a separate set of queues in one broker. shop sends to “prod”, where a queue may hold 20 messages, and testshop to “test”, where it may hold only 3.',
      try: 'Both shops send to a queue named work. If full queues refuse messages, who is refused?',
    },
    zh: {
      title: 'RabbitMQ 虚拟主机：同名队列，不同上限',
      watch:
        '虚拟主机（vhost）是同一个 broker 里互相独立的一组队列。shop 发往 prod，那里每个队列可存 20 条消息；testshop 发往 test，那里只能存 3 条。',
      try: '两个商店都发往名为 work 的队列。如果队列满了就拒收，谁会被拒？',
    },
  },
  suggestion: {
    label: { en: 'Let full queues refuse messages', zh: '让满的队列拒收消息' },
    set: { overflow: 'reject-publish' },
    answer: {
      en: 'Only testshop, {inTest} times. Each vhost has a queue of its own, and in test the lower limit holds.',
      zh: '只有 testshop，被拒 {inTest} 次。每个虚拟主机各有自己的队列，而 test 里生效的是较小的上限。',
    },
    figures: [
      countOf('inTest', 'rabbitmq.refused', { node: 'testshop' }, 'Refused in test', 'test 拒收'),
      countOf('inProd', 'rabbitmq.refused', { node: 'shop' }, 'Refused in prod', 'prod 拒收'),
    ],
    expect: ['inTest > 1', 'inProd = 0'],
  },
  producers: ['shop', 'testshop'],
  consumers: ['w1', 'w2'],
  config: {
    definitions: {
      vhosts: [{ name: 'prod' }, { name: 'test' }],
      queues: ['prod', 'test'].map((vhost) => ({ ...queue('work'), vhost })),
      policies: ['prod', 'test'].map((vhost) => ({ name: 'burst', vhost, ...limit(20) })),
      parameters: [{ component: 'operator_policy', name: 'cap', vhost: 'test', value: limit(3) }],
    },
    vhost: 'prod',
    messages: 14,
    publishRate: 10,
    handling: [600 * MILLISECOND],
    prefetch: 1,
  },
  parameters: ['overflow', 'publishRate', 'prefetch'],
  horizon: 15 * SECOND,
  opening: { time: 490 * MILLISECOND, speed: 0.1 },
});

export const vhosts = withOwnSettings(shared, [
  ['testshop', { vhost: 'test' }],
  ['w2', { vhost: 'test' }],
]);
