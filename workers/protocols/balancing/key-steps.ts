import type { NoteArgs } from '../../core/model/event.ts';
import { say, type FamilySteps, type StepLabel } from '../../core/model/presentation/key-steps.ts';
import { completeSteps, inA, inB, labelled, step, withAndWithout } from '../shared/scenarios/key-steps.ts';
import { balanceTracer } from './balance/tracer.ts';

const nextThree = step(
  'balance.pick',
  { notes: 3 },
  'The next three requests go to {target*}.',
  '接下来三个请求依次分给 {target*}。',
);
const twoChoices = inB(
  'balance.pick',
  '{node} compares two random servers, and takes {target}.',
  '{node} 随机挑两台比较负载，选了 {target}。',
);
const broken = step('action.configure', 'S3 begins to fail every request.', 'S3 开始对所有请求报错。');
const nextEight = step(
  'balance.pick',
  { notes: 8 },
  'The next requests go to {target*}.',
  '接下来的请求依次分给 {target*}。',
);
const shortQueue = [
  'S4 gets fewer requests, so its queue stays short: {waiting}.',
  'S4 分到的请求更少，队列一直很短，现在只有 {waiting} 个。',
] as const;

/** A policy's arithmetic up to its choice, with short hashes. Of many compared servers, only the choice. */
function pickLabel({ arithmetic }: NoteArgs): StepLabel {
  const lines = [arithmetic].flat().map((line) => String(line).replace(/\b([\da-f]{4})[\da-f]{9}\b/g, '$1…'));
  const end = lines.findIndex((line) => line.includes('→')) + 1;
  return [lines.slice(end > 3 ? end - 1 : 0, end).join(', ')];
}

export const keySteps: FamilySteps = {
  tracers: { balance: balanceTracer },
  labels: {
    'balance.pick': pickLabel,
    'balance.serve': ['takes {takes} ms', '耗时 {takes} ms'],
    'balance.error': ['fails at once', '立即报错'],
    'balance.down': ['{target}: health check failed', '{target} 健康检查失败'],
    'balance.up': ['{target}: health check passed', '{target} 健康检查通过'],
    'balance.check': ['health check waits in line', '健康检查也要排队'],
    'balance.panic': ['under {threshold}% healthy: uses all', '健康的不足 {threshold}%：全部启用'],
    'balance.retry': ['retry: attempt {attempt} of {attempts}', '重试：第 {attempt}/{attempts} 次'],
    'balance.budget': ['retry budget used up', '重试预算用完'],
    'balance.fail_unanswered': ['timeout after {took} ms', '{took} ms 后超时'],
    'balance.scale': ['servers: {from} → {to}', '服务器：{from} → {to}'],
    'balance.ready': ['{target} has finished starting', '{target} 启动完毕'],
  },
  sentences: {
    'balance.down': say(
      '{node} takes {target} out: it has missed its health checks.',
      '{target} 没有及时回应健康检查，{node} 把它摘除。',
    ),
    'balance.up': say(
      '{node} takes {target} back: it answers its health checks.',
      '{target} 通过了健康检查，{node} 重新启用它。',
    ),
    'balance.pick': say('{node} sends request {request} to {target}.', '{node} 把请求 {request} 分给 {target}。'),
    'balance.queue': say(
      'A request has to wait at {node}, in a queue of {waiting}.',
      '请求在 {node} 排队，队列长度为 {waiting}。',
    ),
    'balance.fail_error': say('A request fails with the status {status}.', '一个请求失败，状态码 {status}。'),
    'balance.ready': say(
      '{target+} {target+:is|are} ready for requests.',
      '{target+} 启动完毕，可以接收请求。',
      'When you add a server, the policy starts afresh, as after a reload of nginx.',
      '手动添加服务器后，分配策略从头开始，和 nginx 重载配置时一样。',
    ),
    lost_balance: say(
      'A balancer uses a server until checks or failed requests take it out.',
      '在健康检查或失败的请求把服务器摘除之前，均衡器会照常用它。',
    ),
    'balance.panic': say(
      '{node} panics: too few servers are healthy, so it uses all.',
      '健康的服务器太少，{node} 进入恐慌模式，所有服务器照用。',
    ),
  },
  named: completeSteps({
    'balance-turns': {
      stepsBefore: ['balance.arrive', 'balance.pick', 'balance.serve', 'balance.done', nextThree],
      steps: [
        'action.crash',
        step(
          'balance.pick',
          { target: 'S2' },
          'LB does not know yet, and sends request {request} to S2.',
          'LB 还不知情，仍把请求 {request} 分给 S2。',
        ),
        'balance.down',
        step('balance.pick', { notes: 1 }),
        'balance.fail',
      ],
    },
    balance: {
      stepsBefore: [
        'balance.arrive',
        step('balance.pick', { notes: 3 }, 'The servers take turns: {target*}.', '服务器轮流接收请求：{target*}。'),
        nextThree,
        'balance.done',
      ],
      steps: [
        'balance.arrive',
        step(
          'balance.pick',
          { notes: 7 },
          'Seven requests go to {target*}.',
          '七个请求依次分给 {target*}。',
          'The weights are 5, 1 and 1.',
          '三台服务器的权重是 5、1、1。',
        ),
        step('balance.pick', { notes: 7 }, 'The cycle repeats: {target*}.', '下一轮照旧：{target*}。'),
      ],
    },
    'balance-round-robin': {
      stepsBefore: [
        'balance.arrive',
        'balance.pick',
        'balance.pick',
        'balance.pick',
        step(
          'balance.pick',
          'Everybody has had a turn, so request {request} goes to {target} again.',
          '一轮结束，请求 {request} 又轮到 {target}。',
        ),
        'balance.done',
      ],
      steps: [
        step('balance.pick', { notes: 3 }, 'The servers take turns: {target*}.', '服务器轮流接收请求：{target*}。'),
        step(
          'balance.serve',
          { node: 'S3' },
          'The slow S3 needs {takes} ms for its request.',
          'S3 较慢，处理一个请求要 {takes} ms。',
        ),
        step(
          'balance.pick',
          { target: 'S3' },
          'S3 is still busy, but it is its turn again.',
          'S3 还没忙完，却又轮到了它。',
          'Round-robin only counts turns. It does not look at the load.',
          '轮询只管顺序，不看负载。',
        ),
        'balance.queue',
        step(
          'balance.queue',
          { waiting: 6 },
          'S3 keeps falling behind: {waiting} requests wait.',
          'S3 越积越多，已有 {waiting} 个请求在排队。',
        ),
      ],
    },
    'balance-plain-or-weighted': {
      steps: [
        inA(
          'balance.pick',
          { notes: 3 },
          'Equal turns: requests go to {target*}.',
          '平均轮流：请求依次分给 {target*}。',
        ),
        inA(
          'balance.queue',
          { node: 'S3' },
          'The slow S3 cannot keep up: {waiting} requests wait.',
          '较慢的 S3 忙不过来，有 {waiting} 个请求在排队。',
        ),
        inB(
          'balance.pick',
          { since: 2.07, notes: 5 },
          'With the weights 2, 2, 1, requests go to {target*}.',
          '权重为 2、2、1，请求依次分给 {target*}。',
          'S3 is half as fast, so it gets half as many turns.',
          'S3 的速度只有一半，轮到它的次数也减半。',
        ),
        inB(
          'balance.serve',
          { node: 'S3', waited: 0 },
          'S3 is free when its next request comes.',
          '下一个请求到来时，S3 已经空闲。',
        ),
        inA(
          'balance.queue',
          { node: 'S3', since: 3 },
          'The queue of S3 has grown to {waiting}.',
          'S3 的队列已经涨到 {waiting}。',
        ),
      ],
    },
    'balance-credits': {
      steps: [
        step(
          'balance.pick',
          { notes: 3 },
          'With equal weights, {target*} take turns.',
          '权重相同，{target*} 依次轮流。',
        ),
        step(
          'balance.queue',
          { node: 'S2' },
          '{node} is still busy when its next request comes.',
          '下一个请求到了，{node} 还没忙完。',
        ),
        step(
          'balance.queue',
          { waiting: 4 },
          'The queue keeps growing: {waiting} requests wait at {node}.',
          '队列越来越长，{node} 有 {waiting} 个请求在排队。',
        ),
      ],
    },
    'balance-weighted': {
      steps: [
        inA(
          'balance.pick',
          { since: 0.27, notes: 6 },
          'S1 gets its six turns in a row.',
          'S1 连续分到六个请求。',
          'S1 has the weight 6, and each other server 1.',
          'S1 的权重是 6，其余服务器都是 1。',
        ),
        inA(
          'balance.queue',
          { waiting: 3 },
          'The burst piles up: {waiting} requests wait at {node}.',
          '请求扎堆，{node} 有 {waiting} 个在排队。',
        ),
        inA('balance.pick', { notes: 6 }, 'Only then come {target*}.', '然后才轮到 {target*}。'),
        inB(
          'balance.pick',
          { since: 0.39, notes: 6 },
          'The same weights, interleaved: {target*}.',
          '权重相同，但交错分配：{target*}。',
        ),
        inB(
          'balance.queue',
          { waiting: 1 },
          'S1 has time between its turns: just one request waits.',
          'S1 的请求之间有了空当，只有一个请求在排队。',
        ),
      ],
    },
    'balance-unequal': {
      steps: [
        inA(
          'balance.pick',
          { notes: 4 },
          'Fast or slow, each gets a turn: {target*}.',
          '不论快慢，一律轮流：{target*}。',
        ),
        twoChoices,
        inA(
          'balance.queue',
          { node: 'S4', since: 8 },
          'S4 gets a quarter of the requests and cannot serve them: {waiting} wait.',
          'S4 分到四分之一的请求，处理不过来，已有 {waiting} 个在排队。',
        ),
        inB('balance.queue', { node: 'S4', since: 8 }, ...shortQueue),
      ],
    },
    'balance-two-choices': {
      steps: [
        inA(
          'balance.pick',
          '{node} picks {target} at random, whatever its queue.',
          '{node} 不看队列，随机选了 {target}。',
        ),
        twoChoices,
        inA('balance.queue', { waiting: 20 }),
        inB(
          'balance.queue',
          { waiting: 9 },
          'The longest queue of the run: {waiting}, at {node}.',
          '全程最长的队列在 {node}，只有 {waiting} 个请求。',
        ),
        inA(
          'balance.queue',
          { waiting: 66 },
          'The longest queue of the run: {waiting}, at {node}.',
          '全程最长的队列在 {node}，多达 {waiting} 个请求。',
        ),
      ],
    },
    'balance-closed-loop': {
      stepsBefore: [
        inA('balance.done'),
        inA(
          'balance.arrive',
          { since: 3.1 },
          '{client} sends a request only when its last one is answered.',
          '{client} 收到上一个应答，才发下一个请求。',
        ),
        inA('balance.queue', { node: 'S4', waiting: 6 }),
        inB('balance.queue', { node: 'S4', since: 3.3 }, ...shortQueue),
      ],
      steps: [
        step('balance.arrive', 'Clients send without waiting for answers.', '客户端不等应答，持续发送请求。'),
        inA('balance.queue', { node: 'S4', since: 9 }),
        inB('balance.queue', { node: 'S4', since: 9 }, ...shortQueue),
      ],
    },
    'balance-herd': {
      steps: [
        twoChoices,
        labelled(
          ['old counts → {target}', '过时的计数 → {target}'],
          inA(
            'balance.pick',
            { since: 1.51, notes: 8 },
            'The balancers trust the same old counts: {target*}.',
            '各均衡器依据同样过时的计数，选了 {target*}。',
          ),
        ),
        inA('balance.queue', { waiting: 60 }),
        inB(
          'balance.queue',
          { waiting: 10 },
          'No queue gets longer than this one: {waiting}, at {node}.',
          '最长的队列在 {node}，也只有 {waiting} 个请求。',
        ),
      ],
    },
    'balance-black-hole': {
      stepsBefore: [broken, 'balance.error', 'balance.fail', 'balance.eject', nextThree],
      steps: [
        broken,
        'balance.error',
        'balance.fail',
        step(
          'balance.pick',
          { target: 'S3' },
          'S3 has nothing to do, so LB picks it again.',
          'S3 看起来很空闲，LB 又选了它。',
        ),
        'check.balance.outlier-ejected',
      ],
    },
    'balance-retry-storm': {
      steps: [
        'balance.retry',
        inA('balance.budget'),
        inB('balance.queue', { node: 'S1', since: 3 }),
        'action.restart',
        inB('balance.fail', { since: 8 }),
        inA('balance.done', { since: 8 }),
        inB(
          'balance.queue',
          { node: 'S1', since: 9 },
          'The queue at S1 has grown to {waiting}.',
          'S1 的队列已涨到 {waiting}。',
        ),
      ],
    },
    'balance-losing-a-server': {
      steps: [
        'action.crash',
        'balance.down',
        inA('balance.pick', { key: 'user-14' }, 'The key {key} stays on {target}.', '键 {key} 仍在 {target}。'),
        inB(
          'balance.pick',
          { since: 1.2, key: 'user-14' },
          'The key {key} moves from the healthy S1 to {target}.',
          '键 {key} 从正常的 S1 迁到了 {target}。',
          'The hash is now divided by 4 instead of 5.',
          '哈希值从模 5 变成了模 4。',
        ),
        inA(
          'balance.pick',
          { key: 'user-92' },
          'Only keys of S3 move: {key} goes to {target}, next on the ring.',
          '只有 S3 的键要迁移：{key} 归环上的下一台 {target}。',
        ),
      ],
    },
    'balance-slow-start': withAndWithout([
      labelled(['cold: 8 times slower', '尚未预热：耗时是 8 倍'], 'action.restart'),
      'balance.up',
      nextEight,
      step('balance.queue', { node: 'S2', since: 4.85 }),
    ]),
    'balance-health-flapping': {
      answerAt: 'end',
      stepsBefore: ['balance.check', 'balance.down', 'balance.down', 'balance.nobody', 'balance.fail', 'balance.up'],
      steps: ['balance.check', 'balance.down', 'balance.down', 'balance.panic', 'balance.done'],
    },
    'balance-autoscaling': withAndWithout([
      step('action.configure', 'The load quadruples.', '负载增加到四倍。'),
      step('balance.queue', { since: 8.5 }),
      'balance.scale',
      step('balance.queue', { since: 12.9 }),
      'balance.ready',
      step('balance.queue', { since: 30 }),
    ]),
  }),
};
