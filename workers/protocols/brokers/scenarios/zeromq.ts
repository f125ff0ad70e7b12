/** ZeroMQ: what its sockets do with messages when a peer is slow, late or dead. */
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { crashAndRestart, happens } from '../../shared/scenarios/builder.ts';
import { countOf, figure, noted } from '../../shared/scenarios/question.ts';
import { zeromqSettings } from '../zeromq/settings.ts';
import { brokerScenario, type SystemDraft } from './build.ts';
import { handled, handledBy, lost, overdue } from './figures.ts';

/** libzmq sets TCP_NODELAY on every connection. */
const noDelay = { nagle: false };

function zeromqScenario(draft: SystemDraft): Scenario {
  return brokerScenario({
    brokers: [],
    ...draft,
    tcp: { ...noDelay, ...draft.tcp },
    system: 'ZeroMQ',
    protocol: 'zeromq',
    settings: zeromqSettings,
  });
}

const slowReader = zeromqScenario({
  id: 'broker-slow-subscriber',
  text: {
    en: {
      title: 'ZeroMQ: a slow subscriber hits the high-water mark',
      watch:
        'The camera publishes 20 pictures a second, and the phone handles five. Its pictures pile up at the camera, which drops new ones once 10 are waiting: the high-water mark.',
      try: 'PUB/SUB drops pictures for the slow phone. Does PUSH/PULL drop any?',
    },
    zh: {
      title: 'ZeroMQ：慢订阅者触及高水位',
      watch:
        '摄像头每秒发布 20 张图片，手机只能处理 5 张。发给手机的图片越积越多，到了高水位线（10 条），摄像头就开始丢弃。',
      try: 'PUB/SUB 会丢弃发给慢手机的图片。PUSH/PULL 也会丢吗？',
    },
  },
  suggestion: {
    label: { en: 'Use PUSH/PULL', zh: '改用 PUSH/PULL' },
    set: { pattern: 'PUSH/PULL' },
    answer: {
      en: 'No. But each picture now goes to only one receiver, so the recorder gets {recorder} instead of {before.recorder}.',
      zh: '不会。但每张图片只发给一个接收方，录像机只收到 {recorder} 张，而不是 {before.recorder} 张。',
    },
    figures: [
      figure('messagesLost', 'Dropped', '被丢弃'),
      handledBy('recorder', { en: 'Recorder gets', zh: '录像机收到' }),
    ],
    expect: ['messagesLost = 0', 'before.messagesLost > 0', 'recorder < before'],
  },
  producers: ['camera'],
  consumers: ['recorder', 'phone'],
  config: {
    pattern: 'PUB/SUB',
    // After the subscriptions have arrived: the slow joiner has a scenario of its own.
    publishFrom: 100 * MILLISECOND,
    publishRate: 20,
    messages: 200,
    messageBytes: 10_000,
    handling: [20 * MILLISECOND, 200 * MILLISECOND],
    SNDHWM: 10,
    RCVHWM: 10,
    SNDBUF: 8192,
  },
  tcp: { receiveBuffer: 65_536 },
  parameters: ['pattern', 'SNDHWM', 'RCVHWM', 'publishRate', 'handling', 'messageBytes'],
  horizon: 60 * SECOND,
  opening: { time: 2 * SECOND, speed: 0.1, select: 'camera' },
});

const slowJoiner = zeromqScenario({
  id: 'broker-slow-joiner',
  text: {
    en: {
      title: 'ZeroMQ: a slow joiner misses the first messages',
      watch:
        'The ticker publishes from the start, while the subscribers “all” and “tea” are still connecting. Watch their subscriptions travel to it.',
      try: 'The first messages go missing. Does it help if the ticker waits 100 ms?',
    },
    zh: {
      title: 'ZeroMQ：刚加入的订阅者错过开头',
      watch: '行情源 ticker 一开始就发布，这时订阅者 all 和 tea 还在连接。留意它们的订阅何时到达 ticker。',
      try: '开头的几条消息丢了。让 ticker 先等 100 ms，有用吗？',
    },
  },
  suggestion: {
    label: { en: 'Let the ticker wait 100 ms', zh: '让 ticker 先等 100 ms' },
    set: { publishFrom: 100 * MILLISECOND },
    answer: {
      en: 'Yes. The ticker drops what nobody has subscribed to yet, and now the subscriptions arrive before its first message.',
      zh: '有用。ticker 会丢弃还没人订阅的消息，而现在订阅赶在第一条消息之前到达了。',
    },
    figures: [lost, handled, countOf('early', 'broker.lose', { form: 'unwanted' })],
    expect: ['messagesLost = 0', 'early = 0', 'before.early > 0'],
  },
  producers: ['ticker'],
  consumers: ['all', 'tea'],
  config: {
    pattern: 'PUB/SUB',
    publishRate: 100,
    messages: 40,
    messageBytes: 50,
    messageKeys: ['tea', 'milk'],
    SUBSCRIBE: ['', 'tea'],
    handling: [MILLISECOND],
  },
  parameters: ['publishFrom', 'SUBSCRIBE', 'publishRate'],
  opening: { time: MILLISECOND, speed: 0.01 },
});

const requests = {
  consumers: ['s1', 's2'],
  parameters: ['pattern', 'REQ_RELAXED', 'publishRate'],
  horizon: 15 * SECOND,
  interventions: crashAndRestart('s2', 2.25 * SECOND, 5 * SECOND),
} as const;

const stuck = zeromqScenario({
  ...requests,
  id: 'broker-stuck-request',
  text: {
    en: {
      title: 'ZeroMQ: REQ waits for ever for a dead server',
      watch:
        'The shop asks two servers in turn through a REQ socket, which needs an answer before the next request. s2 crashes while it works on one.',
      try: 'REQ waits for ever for one lost answer. Does a DEALER socket get stuck too?',
    },
    zh: {
      title: 'ZeroMQ：REQ 一直等待已停机的服务器',
      watch: '商店用 REQ 套接字轮流请求两台服务器，收到应答才能发下一个。s2 在处理请求时崩溃。',
      try: '丢了一个应答，REQ 就永远等下去。DEALER 套接字也会卡住吗？',
    },
  },
  suggestion: {
    label: { en: 'Use DEALER/ROUTER', zh: '改用 DEALER/ROUTER' },
    set: { pattern: 'DEALER/ROUTER' },
    answer: {
      en: 'No. DEALER sends on without waiting for answers, so {answered} requests are answered instead of {before.answered}.',
      zh: '不会。DEALER 不等应答就继续发送，所以有 {answered} 个请求得到应答，而不是 {before.answered} 个。',
    },
    figures: [countOf('answered', 'zeromq.answered', 'Answered', '得到应答'), overdue],
    expect: ['answered > before', 'overdue = 0', 'before.overdue > 0'],
  },
  config: { pattern: 'REQ/REP', binds: 'consumers', publishRate: 5, messages: 40, handling: [100 * MILLISECOND] },
  opening: { time: 2.15 * SECOND, speed: 0.05, select: 'shop' },
});

const unstuck = zeromqScenario({
  ...requests,
  id: 'broker-dealer',
  text: {
    en: {
      title: 'ZeroMQ: DEALER and a dead server',
      watch:
        'The shop asks two servers in turn through a DEALER socket, which does not wait for answers. s2 crashes, and restarts at 5 s.',
      try: 'If s2 never comes back, does s1 take over its requests?',
    },
    zh: {
      title: 'ZeroMQ：DEALER 遇上停机的服务器',
      watch: '商店用 DEALER 套接字轮流请求两台服务器，不等应答。s2 崩溃，5 s 时重启。',
      try: '如果 s2 再也不恢复，s1 会接手它的请求吗？',
    },
  },
  suggestion: {
    label: { en: 'Never restart s2', zh: '不再重启 s2' },
    without: ['restart'],
    answer: {
      en: 'No. DEALER still sets every second request aside for s2, so {overdue} are left waiting at the shop.',
      zh: '不会。DEALER 仍把一半请求留给 s2，{overdue} 个请求只能一直等在商店里。',
    },
    figures: [overdue, handledBy('s1'), handledBy('s2')],
    expect: [
      'overdue > 1',
      'before.overdue = 0',
      's1 = before',
      's2 < before',
      noted('zeromq.answered', { form: 'unawaited' }),
    ],
  },
  config: { pattern: 'DEALER/ROUTER', binds: 'consumers', publishRate: 5, messages: 40, handling: [100 * MILLISECOND] },
  opening: { time: 2.15 * SECOND, speed: 0.05, select: 'shop' },
});

const workers = ['w1', 'w2'];

/** The workers take the brokers' place in the topology, but are not linked to each other. */
const meshed = zeromqScenario({
  id: 'broker-zeromq-pipeline',
  text: {
    en: {
      title: 'ZeroMQ pipeline: a slow worker takes its backlog along',
      watch:
        'The source pushes jobs to two workers in turn, which push results to the sink. The slow w2 still gets every second job, and is stopped at 4 s.',
      try: 'Stopping w2 loses jobs. Would it if w2 were as fast as w1?',
    },
    zh: {
      title: 'ZeroMQ 流水线：慢的工作进程带走了积压的任务',
      watch: 'source 把任务轮流推给两个工作进程，它们再把结果推给 sink。w2 很慢，却照样分到一半任务，4 s 时它被停止。',
      try: '停止 w2 会丢任务。如果它和 w1 一样快，还会丢吗？',
    },
  },
  suggestion: {
    label: { en: 'Make w2 as fast as w1', zh: '让 w2 和 w1 一样快' },
    set: { handling: [150 * MILLISECOND, 150 * MILLISECOND, 50 * MILLISECOND] },
    answer: {
      en: 'No. Only jobs that wait in w2’s socket are lost, and now none pile up. The sink gets {sink} results instead of {before.sink}.',
      zh: '不会。丢的只是在 w2 套接字里排队的任务，而现在没有积压。sink 收到 {sink} 个结果，而不是 {before.sink} 个。',
    },
    figures: [
      lost,
      handledBy('sink', { en: 'Results', zh: '结果数' }),
      countOf('queued', 'broker.lose', { form: 'closed' }),
    ],
    expect: ['messagesLost = 0', 'before.queued > 0', 'sink > before'],
  },
  producers: ['source'],
  brokers: workers,
  consumers: ['sink'],
  config: {
    workers,
    consumers: [...workers, 'sink'],
    binds: 'ends',
    publishRate: 6,
    messages: 36,
    publishFrom: 100 * MILLISECOND,
    handling: [150 * MILLISECOND, 700 * MILLISECOND, 50 * MILLISECOND],
  },
  parameters: ['handling', 'publishRate'],
  horizon: 20 * SECOND,
  interventions: [happens('stop', 4 * SECOND, { kind: 'stop', node: 'w2' })],
  opening: { time: 3.5 * SECOND, speed: 0.2 },
});

const pipeline: Scenario = {
  ...meshed,
  topology: {
    ...meshed.topology,
    links: meshed.topology.links.filter(({ ends }) => !ends.every((end) => workers.includes(end))),
  },
};

const linger = zeromqScenario({
  id: 'broker-zeromq-linger',
  text: {
    en: {
      title: 'ZeroMQ LINGER: a program exits before its messages have left',
      watch:
        'The job sends 10 reports and exits at 2 s, but the collector starts only at 4 s. LINGER is how long a closed socket goes on sending: at 0, it drops what still waits.',
      try: 'The job exits before the collector is up. Do its reports arrive if the socket may linger?',
    },
    zh: {
      title: 'ZeroMQ LINGER：消息还没发出，程序就退出了',
      watch:
        '作业 job 发出 10 份报告，2 s 时退出，而收集器 4 s 才就绪。LINGER 是套接字关闭后还继续发送的时间：为 0 时，还在排队的报告就被丢弃。',
      try: '收集器还没就绪，job 就退出了。如果套接字关闭前可以等待，报告能送到吗？',
    },
  },
  suggestion: {
    label: { en: 'Let the socket linger', zh: '让套接字等待后再关闭' },
    set: { LINGER: -1 },
    answer: {
      en: 'Yes. Closing the socket now waits until the collector is there, so all {messagesHandled} reports arrive.',
      zh: '能。套接字会等到收集器就绪才关闭，{messagesHandled} 份报告全部送到。',
    },
    figures: [figure('messagesHandled', 'Arrived', '已送到'), lost],
    expect: [
      'messagesLost = 0',
      'messagesUnderWay = 0',
      'messagesHandled > before',
      noted('zeromq.close', { form: 'endless' }),
    ],
  },
  producers: ['job'],
  consumers: ['collector'],
  config: { binds: 'consumers', publishRate: 6, messages: 10, connectFrom: [4 * SECOND], LINGER: 0 },
  parameters: ['LINGER', 'connectFrom'],
  horizon: 15 * SECOND,
  interventions: [happens('stop', 2 * SECOND, { kind: 'stop', node: 'job' })],
  opening: { time: 1.2 * SECOND, speed: 0.2, select: 'job' },
});

export const zeromqScenarios: readonly Scenario[] = [slowReader, slowJoiner, stuck, unstuck, pipeline, linger];
