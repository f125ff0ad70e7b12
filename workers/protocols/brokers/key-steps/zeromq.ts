import { because, labelled, step, type StepDrafts } from '../../shared/scenarios/key-steps.ts';

export const zeromqSteps: StepDrafts = {
  'broker-slow-subscriber': {
    stepsBefore: [
      'broker.publish',
      step('broker.handle', { node: 'recorder' }),
      step('broker.handle', { node: 'phone' }),
      'broker.lose',
    ],
    steps: [
      step('broker.publish', { to: 'recorder' }),
      because(
        labelled(['in turn: only to {to}', '轮流：只发给 {to}'], step('broker.publish', { to: 'phone' })),
        'PUSH gives each message to one receiver, in turn.',
        'PUSH 把每条消息轮流交给其中一个接收方。',
      ),
      step('broker.publish', { form: 'queued' }),
    ],
  },
  'broker-slow-joiner': {
    stepsBefore: ['broker.lose', 'zeromq.open', 'zeromq.subscribed', 'broker.publish', 'broker.deliver'],
    steps: ['zeromq.open', 'zeromq.subscribed', 'broker.publish', 'broker.deliver'],
  },
  'broker-stuck-request': {
    stepsBefore: [
      'broker.publish',
      'action.crash',
      'zeromq.blocked',
      'action.restart',
      step(
        'zeromq.open',
        { node: 'shop' },
        'The connection is back, but the shop still waits for the lost answer.',
        '连接恢复了，shop 却还在等那个丢失的应答。',
      ),
    ],
    steps: [
      'broker.publish',
      'action.crash',
      because(
        'broker.publish',
        'The answer to 12 never comes. REQ would wait for it, and DEALER does not.',
        '请求 12 的应答不会来了。REQ 会一直等，DEALER 不等。',
      ),
      'zeromq.answered',
      'action.restart',
      step('zeromq.answered', { from: 's2' }),
    ],
  },
  'broker-dealer': {
    stepsBefore: [
      'action.crash',
      'zeromq.answered',
      step('broker.publish', { form: 'queued' }),
      'action.restart',
      step('zeromq.answered', { from: 's2' }),
    ],
    steps: [
      'action.crash',
      'zeromq.lost',
      'zeromq.answered',
      step('broker.publish', { form: 'queued' }),
      step('broker.publish', { form: 'queued' }, 's2 keeps getting its turn.', '请求照旧轮到 s2。'),
    ],
  },
  'broker-zeromq-pipeline': {
    stepsBefore: [
      step('broker.deliver', { node: 'w2' }),
      'action.stop',
      step(
        'broker.lose',
        'w2 exits, and drops the waiting jobs {number*}.',
        'w2 退出，丢掉了还在排队的任务 {number*}。',
      ),
      'zeromq.lost',
    ],
    steps: [
      step('broker.deliver', { node: 'w2' }),
      'action.stop',
      because('zeromq.close', 'w2 has kept up, so no job waits in it.', 'w2 跟得上，没有任务积压在它那里。'),
      step('broker.deliver', { node: 'w1' }),
    ],
  },
  'broker-zeromq-linger': {
    stepsBefore: ['zeromq.lost', 'broker.publish', 'action.stop', 'zeromq.close'],
    steps: [
      'broker.publish',
      'action.stop',
      'zeromq.close',
      'zeromq.open',
      step('broker.deliver', { notes: 10 }, 'All ten reports reach the collector.', '十份报告全部到达 collector。'),
    ],
  },
};
