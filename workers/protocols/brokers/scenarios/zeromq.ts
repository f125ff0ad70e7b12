/** ZeroMQ: what its sockets do with messages when a peer is slow, late or dead. */
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { zeromqSettings } from '../zeromq/settings.ts';
import { brokerScenario } from './build.ts';

type Draft = Omit<Parameters<typeof brokerScenario>[0], 'system' | 'protocol' | 'settings' | 'brokers'>;

/** libzmq sets TCP_NODELAY on every connection. */
const noDelay = { nagle: false };

function zeromqScenario(draft: Draft): Scenario {
  return brokerScenario({
    ...draft,
    tcp: { ...noDelay, ...draft.tcp },
    system: 'ZeroMQ',
    protocol: 'zeromq',
    settings: zeromqSettings,
    brokers: [],
  });
}

const slowReader = zeromqScenario({
  id: 'broker-slow-subscriber',
  text: {
    en: {
      title: 'ZeroMQ: a slow subscriber hits the high-water mark',
      watch:
        'The camera publishes 20 pictures a second. The recorder keeps up, but the phone needs 200 ms for each. Its messages pile up: at the phone, in TCP, then at the camera. At the high-water mark of 10 the camera drops further pictures for the phone. It learns of free room only in steps of five, so its queue may look shorter.',
      try: 'Set the pattern to PUSH/PULL: nothing is dropped now, but each picture goes to only one of the two.',
    },
    zh: {
      title: 'ZeroMQ：慢订阅者触及高水位',
      watch:
        '摄像头每秒发布 20 张图片。录像机跟得上，手机每张要 200 ms。手机的消息越积越多：先在手机上，再在 TCP 里，最后在摄像头上。到了高水位线（10 条），摄像头就丢弃后续发给手机的图片。队列每腾出五个位置它才得知一次，所以看上去可能还没满。',
      try: '把模式改成 PUSH/PULL：现在不再丢弃，但每张图片只发给其中一方。',
    },
  },
  suggestion: { set: { pattern: 'PUSH/PULL' }, expect: ['messagesLost = 0', 'messagesHandled = 200'] },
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
        'The ticker publishes from the start, and the subscribers “all” and “tea” connect at the same moment. The ticker drops every message until their subscriptions have reached it: ZeroMQ filters at the publisher.',
      try: 'Set the time of the first message to 100 ms. Is anything missing now?',
    },
    zh: {
      title: 'ZeroMQ：刚加入的订阅者错过开头',
      watch:
        '行情源 ticker 一开始就发布，订阅者 all 和 tea 也在同一刻连接。订阅到达 ticker 之前发布的消息都被丢弃：ZeroMQ 在发布端过滤消息。',
      try: '把第一条消息推迟到 100 ms。现在还缺消息吗？',
    },
  },
  suggestion: { set: { publishFrom: 100 * MILLISECOND }, expect: ['messagesLost = 0'] },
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
  horizon: 10 * SECOND,
  opening: { time: MILLISECOND, speed: 0.01 },
});

const requests = {
  producers: ['shop'],
  consumers: ['s1', 's2'],
  parameters: ['pattern', 'REQ_RELAXED', 'publishRate'],
  horizon: 15 * SECOND,
  interventions: [
    happens('crash', 2.25 * SECOND, { kind: 'crash', node: 's2' }),
    happens('restart', 5 * SECOND, { kind: 'restart', node: 's2' }),
  ],
} as const;

const stuck = zeromqScenario({
  ...requests,
  id: 'broker-stuck-request',
  text: {
    en: {
      title: 'ZeroMQ: REQ waits for ever for a dead server',
      watch:
        'The shop asks two servers in turn. s2 crashes while it works on a request. Nobody sends that request again, and the shop may not send another one before it has its answer: it is stuck, although s1 is idle and s2 comes back.',
      try: 'Set the pattern to DEALER/ROUTER, which sends the next request without waiting for an answer.',
    },
    zh: {
      title: 'ZeroMQ：REQ 一直等待已宕机的服务器',
      watch:
        '商店轮流请求两个服务器。s2 在处理请求时崩溃。没有人重发这个请求，而商店得到应答之前不能再发：它卡住了，尽管 s1 闲着，s2 也已恢复。',
      try: '把模式改成 DEALER/ROUTER：它不必等到应答就能继续。',
    },
  },
  suggestion: { set: { pattern: 'DEALER/ROUTER' }, expect: ['messagesHandled > 3 * before'] },
  config: { pattern: 'REQ/REP', binds: 'consumers', publishRate: 5, messages: 40, handling: [100 * MILLISECOND] },
  opening: { time: 2.15 * SECOND, speed: 0.05, select: 'shop' },
});

const unstuck = zeromqScenario({
  ...requests,
  id: 'broker-dealer',
  text: {
    en: {
      title: 'ZeroMQ: DEALER goes on when a server dies',
      watch:
        'A shop asks two servers in turn through a DEALER socket, which does not wait for answers. When s2 crashes, the request it was handling is lost. Every second request after that waits at the shop until s2 is back, and the others are answered.',
      try: 'Restart s2 later or never, and count the requests that wait for it at the shop.',
    },
    zh: {
      title: 'ZeroMQ：服务器宕机，DEALER 照常工作',
      watch:
        '商店用 DEALER 套接字轮流请求两个服务器，不等应答。s2 崩溃时，它正在处理的请求丢了。之后每两个请求就有一个在商店等 s2 恢复，其余的都得到应答。',
      try: '让 s2 晚些重启，或者不重启，数一数有多少发给它的请求积压在 shop。',
    },
  },
  suggestion: {
    label: { en: 'Never restart s2', zh: '不再重启 s2' },
    without: ['restart'],
    expect: ['messagesHandled < 0.8 * before'],
  },
  config: { pattern: 'DEALER/ROUTER', binds: 'consumers', publishRate: 5, messages: 40, handling: [100 * MILLISECOND] },
  opening: { time: 2.15 * SECOND, speed: 0.05, select: 'shop' },
});

const workers = ['w1', 'w2'];

/** The workers stand where brokers would, but are not linked to each other. */
const meshed = brokerScenario({
  id: 'broker-zeromq-pipeline',
  text: {
    en: {
      title: 'ZeroMQ pipeline: a slow worker takes its backlog along',
      watch:
        'The source pushes jobs to two workers in turn, which push their results to the sink. w2 is slow, and still gets every second job. It is stopped at 4 s and finishes the job at hand. The jobs that wait in its socket are lost, and neither source nor sink is told.',
      try: 'Make w2 as fast as w1. How many results does the sink get now?',
    },
    zh: {
      title: 'ZeroMQ 流水线：慢的工作进程带走了积压的任务',
      watch:
        '任务源 source 把任务轮流推给两个工作进程，它们再把结果推给汇总端 sink。w2 很慢，却照样分到一半任务。4 s 时它被正常停止，只做完手头的任务。套接字里排队的任务全部丢失，两端都不知情。',
      try: '让 w2 和 w1 一样快。sink 现在能收到多少个结果？',
    },
  },
  suggestion: {
    label: { en: 'Make w2 as fast as w1', zh: '让 w2 和 w1 一样快' },
    set: { handling: [150 * MILLISECOND, 150 * MILLISECOND, 50 * MILLISECOND] },
    expect: ['messagesLost < 0.5 * before'],
  },
  system: 'ZeroMQ',
  protocol: 'zeromq',
  settings: zeromqSettings,
  tcp: noDelay,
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
        'The job sends 10 reports and exits at 2 s. Every send has succeeded, but the collector binds its socket only at 4 s, so the reports still wait in the job’s socket. With LINGER 0, closing the socket drops them.',
      try: 'Set LINGER to -1, the default: the job waits for the collector. Then try 1000 ms.',
    },
    zh: {
      title: 'ZeroMQ LINGER：消息还没发出，程序就退出了',
      watch:
        '作业 job 发出 10 份报告，2 s 时退出。每次发送都成功了，但收集器 4 s 才绑定套接字，报告其实还在 job 的套接字里排队。LINGER 为 0 时，一关闭套接字它们就被丢弃。',
      try: '把 LINGER 设为默认值 -1：job 会一直等到收集器就绪。再试试 1000 ms。',
    },
  },
  suggestion: { set: { LINGER: -1 }, expect: ['messagesLost = 0'] },
  producers: ['job'],
  consumers: ['collector'],
  config: { binds: 'consumers', publishRate: 6, messages: 10, connectFrom: [4 * SECOND], LINGER: 0 },
  parameters: ['LINGER', 'connectFrom'],
  horizon: 15 * SECOND,
  interventions: [happens('stop', 2 * SECOND, { kind: 'stop', node: 'job' })],
  opening: { time: 1.2 * SECOND, speed: 0.2, select: 'job' },
});

export const zeromqScenarios: readonly Scenario[] = [slowReader, slowJoiner, stuck, unstuck, pipeline, linger];
