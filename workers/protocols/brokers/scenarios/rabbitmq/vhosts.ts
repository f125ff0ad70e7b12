import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { queue, rabbitScenario, withOwnSettings } from './build.ts';

const limit = (length: number) => ({ pattern: '^work$', 'apply-to': 'queues', definition: { 'max-length': length } });

/** Two vhosts with the same queue and the same policy; an operator policy holds in one of them. */
const shared = rabbitScenario({
  id: 'broker-rabbitmq-vhosts',
  text: {
    en: {
      title: 'RabbitMQ vhosts: the same name, other limits',
      watch:
        'The vhosts prod and test each have a queue named work, and a policy that allows it 20 messages. In test an operator policy allows only 3, and the lower limit holds. The same burst is handled whole in prod, and mostly dropped in test, although every message is confirmed.',
      try: 'Set overflow to reject-publish. Which shop now learns that its messages do not fit?',
    },
    zh: {
      title: 'RabbitMQ 虚拟主机：同名队列，不同上限',
      watch:
        '虚拟主机 prod 和 test 各有一个名为 work 的队列，策略都允许 20 条消息。test 另有一条运维策略只允许 3 条，两者取较小值。同样一批消息，在 prod 中全部得到处理，在 test 中大半被丢弃，尽管每一条都收到了发布确认。',
      try: '把 overflow 改为 reject-publish。现在哪个商店能知道消息放不下？',
    },
  },
  suggestion: { set: { overflow: 'reject-publish' }, expect: [noted('rabbitmq.refused', { node: 'testshop' })] },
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
  opening: { time: 400 * MILLISECOND, speed: 0.1 },
});

export const vhosts = withOwnSettings(shared, [
  ['testshop', { vhost: 'test' }],
  ['w2', { vhost: 'test' }],
]);
