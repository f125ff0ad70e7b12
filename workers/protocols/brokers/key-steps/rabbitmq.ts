import {
  because,
  inA,
  inB,
  labelled,
  step,
  withAndWithout,
  type StepDrafts,
} from '../../shared/scenarios/key-steps.ts';

const routed = step(
  'broker.store',
  'The exchange copies message {number} into {group+}.',
  '交换机把消息 {number} 放入队列 {group+}。',
);
const nextHandled = step(
  'broker.handle',
  { notes: 4 },
  '{node} goes on with the messages {number*}.',
  '{node} 接着处理消息 {number*}。',
);
const sixthLeaves = because(
  step('rabbitmq.dead-letter', { number: 6 }, 'Now message 6 is dead-lettered.', '这时消息 6 成为死信。'),
  'Only the head of a queue is checked, so a message leaves on time unless one before it lives longer.',
  '只检查队首，所以前面没有活得更久的消息，它才能按时离开。',
);

export const rabbitmqSteps: StepDrafts = {
  'broker-work-queue': {
    stepsBefore: [
      'broker.publish',
      'broker.store',
      step('broker.deliver', { node: 'w1' }),
      'action.crash',
      'rabbitmq.gone',
      step('broker.deliver', { node: 'w2', number: 13 }),
    ],
    steps: [
      'broker.publish',
      'broker.store',
      labelled(
        ['holds the only copy', '持有唯一一份'],
        step(
          'broker.deliver',
          { node: 'w1' },
          '{node} gets message {number}, and the broker keeps no copy.',
          '{node} 收到消息 {number}，broker 不再保留副本。',
        ),
      ),
      step('action.crash', 'w1 crashes, and its unfinished messages are gone.', 'w1 崩溃，没处理完的消息随之丢失。'),
      step('broker.deliver', { node: 'w2' }),
    ],
  },
  'broker-prefetch': {
    answerAt: 'last-step',
    steps: [
      inA(
        'broker.deliver',
        { node: 'w1' },
        'The slow w1 is handed message {number}, although it is busy.',
        '较慢的 w1 还在忙，又分到了消息 {number}。',
      ),
      inB(
        'broker.deliver',
        { node: 'w2' },
        'w2 is free, so it gets message {number}.',
        'w2 空闲，于是分到消息 {number}。',
      ),
      inB('broker.handle', { number: 40 }),
      inA(
        'broker.handle',
        { node: 'w1', since: 4 },
        'w1 is still working off its pile, at message {number}.',
        'w1 还在处理积压，刚做完消息 {number}。',
      ),
    ],
  },
  'broker-poison': {
    stepsBefore: [
      step('broker.work', { number: 4 }),
      'broker.reject',
      'broker.return',
      step('broker.reject', '{node} fails at it again.', '{node} 再次处理失败。'),
      'rabbitmq.dead-letter',
    ],
    steps: [
      step('broker.work', { number: 4 }),
      'broker.reject',
      labelled(['no delivery limit: requeued', '投递次数不限：重新入队'], 'broker.return'),
      step(
        'broker.reject',
        { notes: 20 },
        'Twenty failures later, message {number} is still going round.',
        '又失败了二十次，消息 {number} 仍在循环。',
      ),
    ],
  },
  'broker-topic-exchange': {
    stepsBefore: ['broker.publish', routed, 'broker.publish', routed, 'broker.publish', routed],
    steps: ['broker.publish', routed, step('broker.publish', { key: 'payment.eu' }), 'broker.lose'],
  },
  'broker-full-queue': {
    answerAt: 'last-step',
    steps: ['broker.publish', inA('broker.lose'), inB('broker.lose'), inB('rabbitmq.refused')],
  },
  'broker-restart': withAndWithout([
    'broker.store',
    'action.crash',
    step('broker.publish', { form: 'waiting' }),
    'rabbitmq.recover',
    because(
      nextHandled,
      'Persistent messages are on disk. One that was not yet acknowledged comes a second time.',
      '持久消息都在磁盘上；还没确认的那条会再投递一次。',
    ),
  ]),
  'broker-quorum-queue': {
    stepsBefore: [
      'broker.store',
      'action.crash',
      'rabbitmq.node-down',
      'rabbitmq.lead',
      'broker.return',
      'broker.deliver',
    ],
    steps: ['action.crash', 'rabbitmq.node-down', 'broker.repeat', 'raft.quorum-lost'],
  },
  'broker-unroutable': {
    steps: ['broker.publish', inA('broker.lose'), inB('broker.lose'), inB('rabbitmq.returned')],
  },
  'broker-expiry': {
    stepsBefore: [
      labelled(['TTL: odd 3 s, even 300 ms', 'TTL：奇数号 3 s，偶数号 300 ms'], 'broker.publish'),
      'rabbitmq.dead-letter',
      sixthLeaves,
    ],
    steps: [
      labelled(['TTL: 300 ms for all', 'TTL：一律 300 ms'], 'broker.publish'),
      labelled(['checks only the head: {number} expires', '只检查队首：{number} 过期'], 'rabbitmq.dead-letter'),
      labelled(['6 is at the head as it expires', '6 过期时已在队首'], sixthLeaves),
    ],
  },
  'broker-rabbitmq-pipeline': {
    steps: [
      step('broker.publish', { node: 'billing' }),
      'broker.lose',
      inA(
        'rabbitmq.refused',
        'The invoice is lost: billing has already acknowledged its order.',
        '订单已被 billing 确认，这张发票就此丢失。',
      ),
      inB('broker.return'),
      inB('broker.work', { node: 'billing' }),
    ],
  },
  'broker-rabbitmq-rpc': {
    answerAt: 'end',
    stepsBefore: [
      'action.cut',
      step('broker.handle', { node: 's1' }),
      'rabbitmq.gone',
      step('broker.handle', { node: 's2', number: 3 }),
      'action.restore',
      step('broker.repeat', 's1 sends its unconfirmed answer again.', 's1 重发未被确认的应答。'),
      step(
        'broker.deliver',
        { node: 'caller', origin: 's1' },
        'The caller gets a second answer to call 3.',
        'caller 第二次收到调用 3 的应答。',
      ),
    ],
    steps: [
      'action.cut',
      step('broker.handle', { node: 's1' }),
      'lost.cut',
      'rabbitmq.gone',
      step('broker.handle', { node: 's2', number: 3 }),
    ],
  },
  'broker-rabbitmq-home-node': {
    steps: [
      'action.crash',
      inA('rabbitmq.node-down'),
      inA('broker.lose'),
      inB('rabbitmq.lead'),
      inB('broker.store'),
      inA('rabbitmq.recover'),
    ],
  },
  'broker-rabbitmq-rolling-restart': {
    stepsBefore: [
      'action.stop',
      'rabbitmq.lead',
      'broker.store',
      'action.restart',
      'action.stop',
      'rabbitmq.lead',
      'broker.store',
    ],
    steps: ['action.stop', 'rabbitmq.node-down', 'broker.lose', 'rabbitmq.refused', 'action.restart', 'broker.store'],
  },
  'broker-rabbitmq-vhosts': {
    stepsBefore: ['broker.publish', step('broker.store', { origin: 'shop' }), 'broker.lose'],
    steps: ['broker.publish', step('broker.store', { origin: 'shop' }), 'broker.lose', 'rabbitmq.refused'],
  },
  'broker-rabbitmq-memory-alarm': {
    stepsBefore: ['broker.store', 'rabbitmq.alarm', 'rabbitmq.block', 'rabbitmq.block'],
    steps: [
      step('action.configure', 'The memory limit is raised.', '内存上限调高了。'),
      'rabbitmq.alarm-cleared',
      step('broker.deliver', { node: 'mailer' }),
      step('broker.handle', { node: 'mailer' }),
      step('broker.publish', { node: 'billing' }),
    ],
  },
};
