import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { queue, rabbitScenario } from './build.ts';

/** Calls and answers through two queues. A link fails between an answer's work and its acknowledgement. */
export const rpc = rabbitScenario({
  id: 'broker-rabbitmq-rpc',
  text: {
    en: {
      title: 'RabbitMQ RPC: one call, two answers',
      watch:
        'The caller publishes to calls and names the queue answers as reply-to. Two servers publish their answers there. The link of s1 fails while it works on call 3, so s2 gets that call too. When the link is back, s1 sends the answer that nobody has confirmed: the caller gets eleven answers to ten calls.',
      try: 'Turn publisher confirms off. The second answer disappears, but was the call carried out only once?',
    },
    zh: {
      title: 'RabbitMQ RPC：一次调用，两个应答',
      watch:
        'caller 把请求发到 calls，并在 reply-to 中写明队列 answers，两台服务器把应答发到那里。s1 处理第 3 个请求时链路中断，这个请求又交给了 s2。链路恢复后，s1 重发未获确认的应答：十次调用，收到十一个应答。',
      try: '关掉发布确认。多出的应答消失了，可是这个请求真的只执行了一次吗？',
    },
  },
  suggestion: { set: { confirms: false }, expect: ['answers.done = 10', 'messagesHandledAgain >= 1'] },
  producers: ['caller'],
  consumers: ['s1', 's2'],
  config: {
    definitions: { queues: [queue('calls'), queue('answers')] },
    consumers: ['s1', 's2', 'caller'],
    consume: ['calls', 'calls', 'answers'],
    replyTo: 'answers',
    messages: 10,
    publishRate: 2,
    publishFrom: 200 * MILLISECOND,
    handling: [400 * MILLISECOND, 400 * MILLISECOND, 50 * MILLISECOND],
    prefetch: 1,
    heartbeat: SECOND,
  },
  parameters: ['confirms', 'heartbeat', 'prefetch'],
  interventions: [
    happens('cut', 1400 * MILLISECOND, { kind: 'cut', link: 'broker-s1' }),
    happens('restore', 4500 * MILLISECOND, { kind: 'restore', link: 'broker-s1' }),
  ],
  horizon: 15 * SECOND,
  opening: { time: 1100 * MILLISECOND, speed: 0.1 },
});
