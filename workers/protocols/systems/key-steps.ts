import { say, type FamilySteps, type NamedStep } from '../../core/model/presentation/key-steps.ts';
import {
  because,
  completeStep,
  completeSteps,
  labelled,
  step,
  withAndWithout,
  type StepDraft,
} from '../shared/scenarios/key-steps.ts';
import { serviceTracer } from './service/tracer.ts';

const slowed = labelled(['slow', '变慢'], step('action.configure', 'api slows down.', 'api 变慢了。'));
const fastAgain = labelled(
  ['fast again', '恢复'],
  step('action.configure', 'api is as fast as before.', 'api 恢复了原来的速度。'),
);
const failing = labelled(
  ['fails', '报错'],
  step('action.configure', 'The database begins to fail.', '数据库开始报错。'),
);
const working = labelled(
  ['works again', '恢复'],
  step('action.configure', 'The database works again.', '数据库恢复正常。'),
);

const orderStored = step('service.answer', { node: 'db', since: 2.8 }, 'db stores an order.', 'db 存下一个订单。');
const charged = step('service.answer', { node: 'pay' }, 'pay charges a card.', 'pay 完成一笔扣款。');
const outOfStock = step(
  'service.refuse',
  { node: 'stock' },
  'stock refuses the order, which is paid already.',
  'stock 拒绝了这个已经付过款的订单。',
);

/** Steps that tell of one request. */
function ofRequest(trace: string, ...drafts: StepDraft[]): NamedStep[] {
  const steps = drafts.map(completeStep);
  return steps.map((each) => (each.note?.startsWith('service.') ? { ...each, slots: { ...each.slots, trace } } : each));
}

export const keySteps: FamilySteps = {
  tracers: { service: serviceTracer },
  labels: {
    'service.cache_hit': ['hit: {key}', '命中 {key}'],
    'service.cache_miss': ['miss: {key}', '未命中 {key}'],
    'service.cache_joined': ['miss: shares one fetch', '未命中：共用一次回源'],
    'service.done': ['took {took} ms', '耗时 {took} ms'],
    'service.retry': ['retry: attempt {attempt} of {attempts}', '重试：第 {attempt}/{attempts} 次'],
    'service.refuse_overload': ['refuses: 503', '拒绝：503'],
    'service.return_connection': ['call to {part} fails', '调用 {part} 失败'],
    'service.breaker-opens': ['{failures} failed: breaker open for {time} ms', '失败 {failures} 次：熔断 {time} ms'],
    'service.breaker-refuses': ['breaker open: no call to {part}', '熔断中：不调用 {part}'],
    'service.relay': ['{count} from the outbox', '从发件箱补发 {count} 条'],
    'service.undo': ['undoes {step}', '撤销 {step}'],
    'service.undo-failed': ['undo fails', '撤销失败'],
    'service.scale_out': ['load {load}: {from} → {to} instances', '负载 {load}：实例 {from} → {to}'],
  },
  sentences: {
    'service.queue': say(
      'A request has to wait at {node}, in a queue of {waiting}.',
      '请求在 {node} 排队，队列长度为 {waiting}。',
    ),
    'service.done': say(
      'A request of {node} is answered after {took} ms.',
      '{node} 的一个请求在 {took} ms 后得到应答。',
    ),
    'service.fail_timeout': say('A request of {node} fails with a timeout.', '{node} 的一个请求超时失败。'),
    'service.fail_connection': say(
      'A request of {node} fails: a connection is refused or reset.',
      '连接被拒绝或重置，{node} 的一个请求失败。',
    ),
    'service.fail_overload': say(
      'A request of {node} fails: a part refuses it or is unavailable.',
      '有组件拒绝请求或不可用，{node} 的一个请求失败。',
    ),
    'service.fail_error': say('A request of {node} fails with an error.', '{node} 的一个请求出错失败。'),
    'service.return_timeout': say('{node} gives up waiting for {part}.', '{node} 等不到 {part} 的应答，调用超时。'),
    'service.return_connection': say(
      'A call of {node} to {part} fails: a connection on the way is refused or reset.',
      '调用链上有连接被拒绝或重置，{node} 调用 {part} 失败。',
    ),
    'service.register': say('{node} marks {instance+} as ready.', '{node} 把 {instance+} 标记为就绪。'),
    lost_service: say(
      'A caller waits until it gets an answer, a refusal or its timeout.',
      '调用方会一直等，直到得到应答、被拒绝或超时。',
    ),
  },
  named: completeSteps({
    'system-checkout': {
      answerAt: 'last-step',
      stepsBefore: ofRequest(
        'users/143',
        'service.request',
        'balance.pick',
        step('service.cache', { form: 'miss' }),
        step('service.work', { node: 'db' }, 'The database works on a query.', '数据库执行查询。'),
        step(
          'broker.publish',
          { node: 'api-2', number: 44 },
          '{node} publishes an order to Kafka.',
          '{node} 把订单发布到 Kafka。',
        ),
        'service.done',
        step(
          'broker.handle',
          { origin: 'api-2', number: 44 },
          'In the background, {node} handles the order.',
          '{node} 在后台处理订单。',
        ),
      ),
      steps: ofRequest(
        'users/308',
        'service.request',
        step('service.cache', { form: 'miss' }),
        because(step('service.queue', { node: 'db' }), 'All its connections are busy.', '它的连接全都被占用了。'),
        'service.done',
      ),
    },
    'system-dual-write': {
      answerAt: 'end',
      stepsBefore: [
        orderStored,
        because(
          step('action.crash'),
          'The orders that it had stored and not yet published were only in its memory.',
          '哪些订单已经入库却还没发消息，只有它的内存里有记录。',
        ),
        step('action.restart'),
        step(
          'broker.publish',
          'orders publishes a new order. Nothing reminds it of the earlier ones.',
          'orders 发布了一个新订单。之前那几个，它已经无从知道。',
        ),
      ],
      steps: [
        because(orderStored, 'The same transaction stores its message.', '对应的消息也在同一个事务里入库。'),
        step('action.crash'),
        step('action.restart'),
        step('service.relay'),
        step('broker.handle', 'shipping handles an order from before the crash.', 'shipping 处理了崩溃前的一个订单。'),
      ],
    },
    'system-saga': {
      answerAt: 'last-step',
      stepsBefore: ofRequest(
        'users/50',
        charged,
        outOfStock,
        'service.undo',
        step('service.answer', { node: 'refund' }, 'refund pays the money back.', 'refund 把钱退了回去。'),
        'service.fail',
      ),
      steps: ofRequest('users/50', charged, outOfStock, 'service.undo', 'service.undo-failed', 'service.fail'),
    },
    'system-cache-stampede': {
      answerAt: 'end',
      stepsBefore: [
        step('service.cache', { form: 'hit' }),
        step('service.cache', { form: 'miss' }),
        step(
          'service.cache',
          { form: 'miss', notes: 5 },
          'Five more requests miss, and each asks the database.',
          '又有五个请求未命中，各自去查数据库。',
        ),
        step('service.queue', { node: 'db', waiting: 10 }),
        step('service.cache', { form: 'hit' }, 'The key is cached again.', '这个键又进了缓存。'),
      ],
      steps: [
        step('service.cache', { form: 'hit' }),
        step('service.cache', { form: 'miss' }),
        step('service.cache', { form: 'joined' }),
        step('service.answer', { node: 'db' }),
        step('service.cache', { form: 'hit' }, 'The key is cached again.', '这个键又进了缓存。'),
      ],
    },
    'system-metastable': {
      stepsBefore: [
        slowed,
        step('service.queue', { since: 4 }),
        'service.retry',
        fastAgain,
        'service.late',
        'service.fail',
        step('service.queue', { since: 11 }, 'The queue has grown to {waiting}.', '队列已涨到 {waiting}。'),
      ],
      steps: [
        slowed,
        labelled(
          ['queue full: refused, not answered too late', '队列已满：直接拒绝，不白做'],
          because(
            'service.refuse',
            'Its queue is full. So it spends no time on requests whose clients have given up.',
            '队列已满，直接拒绝，就不会把时间花在客户端已经放弃的请求上。',
          ),
        ),
        'service.retry',
        fastAgain,
        step('service.done', { since: 7 }),
      ],
    },
    'system-retry-amplification': {
      stepsBefore: [
        failing,
        step('service.retry', { node: 'api' }),
        step('service.retry', { node: 'web' }),
        step('service.retry', { node: 'users' }),
        'service.fail',
        working,
        'service.done',
      ],
      steps: [
        failing,
        step('service.retry', { node: 'api' }),
        'service.breaker-opens',
        'service.fail',
        working,
        'service.breaker-refuses',
      ],
    },
    'system-fan-out': {
      stepsBefore: [
        'service.request',
        step(
          'service.call',
          { node: 'search', notes: 8 },
          'search asks all eight shards at once.',
          'search 同时询问八个分片。',
        ),
        step(
          'service.return',
          { node: 'search' },
          'The first shard answers after {took} ms.',
          '最快的分片 {took} ms 就应答了。',
        ),
        step(
          'service.answer',
          { node: 'search' },
          'search can answer only after the slowest: {took} ms.',
          'search 要等最慢的分片，用了 {took} ms。',
        ),
      ],
      steps: [
        'service.request',
        step(
          'service.call',
          { node: 'search' },
          'search asks only {to}, not all eight.',
          'search 只问 {to}，不再问全部八个。',
        ),
        step(
          'service.return',
          { node: 'search' },
          'It answers after {took} ms, and search waits for no other.',
          '{took} ms 后得到应答，不必再等别的分片。',
          'Among eight shards, one is far more often slow.',
          '问八个分片，碰上慢的机会大得多。',
        ),
        'service.done',
      ],
    },
    'system-chain-or-queue': {
      stepsBefore: [
        step('action.configure', 'Both mail services slow down.', '两个邮件服务都变慢了。'),
        step('service.queue', { node: 'mail-a', since: 4 }),
        'broker.store',
        step('service.done', { node: 'users-b' }),
        step('service.done', { trace: 'users-a/63' }),
      ],
      steps: [
        'action.crash',
        step('service.return', { form: 'connection', node: 'shop-a' }),
        'service.fail',
        'broker.store',
        step('service.done', { node: 'users-b' }),
      ],
    },
    'system-connection-pool': {
      stepsBefore: ofRequest(
        'users/199',
        'service.request',
        step('service.call', { part: 'db' }),
        step(
          'service.queue',
          { node: 'db' },
          'All connections of db are taken: {waiting} queries wait.',
          'db 的连接全被占用，{waiting} 个查询在等待。',
        ),
        'service.done',
      ),
      steps: ofRequest(
        'users/199',
        'service.request',
        step('service.call', { part: 'db' }),
        step(
          'service.work',
          { node: 'db', waited: 0 },
          'db has a free connection, and starts at once.',
          'db 有空闲连接，立即开始查询。',
        ),
        'service.done',
      ),
    },
    'system-late-autoscaler': {
      stepsBefore: [
        step('service.queue', { since: 10 }),
        'service.fail',
        'service.scale',
        step('service.queue', { since: 24 }, 'Meanwhile the queue grows to {waiting}.', '其间队列涨到了 {waiting}。'),
        'service.register',
        'service.done',
      ],
      steps: [
        step('service.queue', { since: 10 }),
        because('service.done', 'Four instances already share the spike.', '已经有四个实例在分担高峰。'),
        'service.scale',
        'service.register',
      ],
    },
    'system-scale-out': {
      stepsBefore: ['service.queue', 'service.scale', 'service.register', 'service.no-connection', 'service.fail'],
      steps: [
        'service.queue',
        'service.scale',
        'service.register',
        labelled(
          ['4 × 5 ≤ 30 connections', '4 × 5 ≤ 30 个连接'],
          because(
            step('service.call', { node: 'api-4' }),
            'The smaller pools of all instances together fit the limit of db.',
            '各实例的连接池变小后，加起来不超过 db 的上限。',
          ),
        ),
        step('service.done', { since: 20 }),
      ],
    },
    'system-grpc-one-pod': withAndWithout([
      'service.request',
      step(
        'service.call',
        { node: 'front', notes: 4 },
        'Four calls of front go to {to*}.',
        'front 的四次调用依次发往 {to*}。',
      ),
      'service.done',
    ]),
    'system-raft-regions': {
      stepsBefore: [
        'raft.propose',
        step('raft.commit', { index: 17 }),
        'service.done',
        'action.crash',
        step(
          'raft.commit',
          { since: 6 },
          'A majority is left, so {node} still commits.',
          '多数派还在，{node} 照常提交。',
        ),
        step('service.done', 'The users are still answered.', '用户照常得到应答。'),
      ],
      steps: [
        'action.crash',
        'raft.propose',
        because(
          'raft.append',
          'Three of seven are no majority, so it is never committed.',
          '七台里只有三台，不够多数，永远无法提交。',
        ),
        'client.retry',
        'service.fail',
      ],
    },
  }),
};
