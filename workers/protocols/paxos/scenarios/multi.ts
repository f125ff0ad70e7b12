import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { WorkloadRequest } from '../../../core/model/scenario.ts';
import { clientParameters, kvOn, mixedOperations, crashOfLeader } from '../../consensus/public.ts';
import { happens, protocolParameter, setLoss } from '../../shared/scenarios/builder.ts';
import { countOf, figure, holds, lastOf, noted, violates } from '../../shared/scenarios/question.ts';
import {
  clientMesh,
  clientsOf,
  meshed,
  meshedWithClients,
  placed,
  serversOf,
} from '../../shared/scenarios/topology.ts';
import { multiPaxosOn, paxosScenario, timingOf } from './build.ts';

const servers = serversOf(5);
const followers = servers.slice(1);

function proposes(time: number, node: string, data: string): WorkloadRequest {
  return { time: time * MILLISECOND, node, process: 'multi-paxos', request: { kind: 'propose', data } };
}

const campaign: WorkloadRequest = {
  time: 20 * MILLISECOND,
  node: 'S1',
  process: 'multi-paxos',
  request: { kind: 'campaign' },
};

/** Normal operation of Multi-Paxos: phase 1 runs once, and phase 2 runs for every command. */
export const multi = paxosScenario({
  id: 'paxos-multi',
  text: {
    en: {
      title: 'Multi-Paxos: prepare once, accept often',
      watch:
        'The servers agree on a log of commands. The leader S1 asks for promises once, for the whole log. After that each command takes one round trip.',
      try: 'If the leader crashes, can the next one simply go on proposing?',
    },
    zh: {
      title: 'Multi-Paxos：准备一次，接受多次',
      watch: '服务器要就一份命令日志达成一致。领导者 S1 只请求一次承诺，适用于整份日志。此后每条命令只需一次往返。',
      try: '如果领导者崩溃，继任者能直接接着提议吗？',
    },
  },
  suggestion: {
    at: 300 * MILLISECOND,
    do: [{ kind: 'crash', node: 'S1' }],
    answer: {
      en: 'No. {outcome} first collects promises for a higher ballot, which tell it what S1 left unfinished. It leads {electedMs} after the crash.',
      zh: '不能。{outcome} 要先为更高的轮次收集承诺，从中得知 S1 没做完的部分，在崩溃 {electedMs} 后才成为领导者。',
    },
    figures: [
      figure('outcome', 'Leader', '领导者'),
      countOf('promises', 'multi-paxos.promise', 'New promises', '新的承诺'),
      lastOf('electedMs', 'multi-paxos.leader'),
    ],
    expect: ['outcome != before', 'promises >= 2', 'before.promises = 0'],
  },
  topology: meshed(servers),
  processes: [multiPaxosOn(servers)],
  workload: [campaign, ...Array.from({ length: 20 }, (_item, at) => proposes(80 + 50 * at, 'S1', `x ← ${at + 1}`))],
  parameters: timingOf('multi-paxos'),
  horizon: 5 * SECOND,
  opening: { time: 18 * MILLISECOND, speed: 0.01, select: 'S1' },
});

/**
 * The leader S1 crashes after S3 has accepted slot 2 but no other server has accepted slot 1. The next leader therefore
 * finds a gap in the log.
 */
export const gap = paxosScenario({
  id: 'paxos-gap',
  text: {
    en: {
      title: 'Multi-Paxos: a gap in the log',
      watch:
        'The first command of S1 reaches nobody; the second arrives. Then S1 crashes. The next leader finds a command in slot 2 of the log, but none in slot 1.',
      try: 'Only the crashed S1 has x ← 1 in slot 1. What becomes of that command if S1 returns?',
    },
    zh: {
      title: 'Multi-Paxos：日志里的空洞',
      watch:
        'S1 的第一条命令谁也没收到，第二条正常到达，随后 S1 崩溃。新的领导者发现日志的槽位 2 有命令，槽位 1 却是空的。',
      try: '只有已崩溃的 S1 在槽位 1 里存着 x ← 1。如果 S1 回来，这条命令会怎样？',
    },
  },
  suggestion: {
    at: 400 * MILLISECOND,
    do: [{ kind: 'restart', node: 'S1' }],
    select: 'S1',
    answer: {
      en: 'It is dropped. It was never chosen, and the new leader has filled slot 1 with a no-op, which S1 now takes over.',
      zh: '它被丢弃了。它从未被选定，新领导者已用空操作填补槽位 1，S1 也只能照此更新。',
    },
    figures: [
      {
        name: 'noOps',
        count: 'multi-paxos.apply',
        node: 'S1',
        slots: { slot: 1, form: 'no-op' },
        label: { en: 'S1 applies no-op', zh: 'S1 执行空操作' },
      },
      countOf('commands', 'multi-paxos.apply', { command: 'x ← 1' }, 'Servers applying x←1', '执行 x←1 的服务器'),
    ],
    expect: ['noOps = 1', 'commands = 0', holds('multi-paxos.slot-agreement')],
  },
  topology: meshed(servers, { jitter: 0 }),
  processes: [multiPaxosOn(servers)],
  workload: [campaign, proposes(60, 'S1', 'x ← 1'), proposes(70, 'S1', 'x ← 2')],
  interventions: [
    ...followers.map((server) => happens(`lose-${server}`, 59 * MILLISECOND, setLoss(`S1-${server}`, 'S1', 1))),
    ...followers.map((server) => happens(`mend-${server}`, 65 * MILLISECOND, setLoss(`S1-${server}`, 'S1', 0))),
    happens('crash', 76 * MILLISECOND, { kind: 'crash', node: 'S1' }),
  ],
  parameters: timingOf('multi-paxos'),
  horizon: 5 * SECOND,
  opening: { time: 58 * MILLISECOND, speed: 0.01, select: 'S2' },
});

const three = serversOf(3);
const two = clientsOf(2);
/**
 * The cuts that isolate the leader S1 and the client C1. Each link is cut where it crosses x = 425 in the drawing, so
 * that the cuts appear as one straight line.
 */
const aroundLeader = [
  { link: 'S1-S2', position: 0.5 },
  { link: 'S1-S3', position: 0.5 },
  { link: 'S1-C2', position: 0.29 },
  { link: 'S2-C1', position: 0.31 },
  { link: 'S3-C1', position: 0.31 },
];
const oneKey = {
  log: 'multi-paxos',
  interval: 80 * MILLISECOND,
  keys: ['x'],
  compareAndSets: 0,
  timeout: 100 * MILLISECOND,
};

/** The leader is partitioned from the majority without knowing it, and can neither commit writes nor answer reads. */
export const failover = paxosScenario({
  id: 'paxos-failover',
  text: {
    en: {
      title: 'Multi-Paxos: the leader is cut off',
      watch:
        'C1 reads, C2 writes. At 1 s the leader S1 is cut off with C1, and the others elect a new one. No majority answers S1, so C1 gets no answer.',
      try: 'The leader S1 is cut off. What if it answers reads without asking a majority?',
    },
    zh: {
      title: 'Multi-Paxos：领导者被隔离',
      watch:
        'C1 读，C2 写。1 s 时，领导者 S1 连同 C1 被隔离，其余服务器选出新的领导者。S1 得不到多数派的答复，C1 的读请求也就没有结果。',
      try: '领导者 S1 被隔离了。如果它不问多数派就答复读请求呢？',
    },
  },
  suggestion: {
    label: { en: 'Answer reads without asking', zh: '不经确认就答复读请求' },
    bugs: ['read-unconfirmed'],
    answer: {
      en: 'C1 gets answers again, but with old values: S1 does not know that a new leader has accepted writes since.',
      zh: 'C1 又能得到答复，读到的却是旧值：S1 不知道新领导者已经接受了新的写入。',
    },
    figures: [countOf('reads', 'kv.read', { node: 'S1' }, 'Reads S1 answers', 'S1 答复的读取')],
    expect: [violates('linearizability'), 'reads > before', 'ballotsWon >= 2'],
  },
  topology: {
    nodes: placed(['C1', 0, 200], ['S1', 230, 200], ['S2', 620, 40], ['S3', 620, 360], ['C2', 900, 200]),
    links: clientMesh(three, two, { jitter: 0 }),
  },
  processes: [
    multiPaxosOn(three, { stateMachine: 'kv' }),
    kvOn(three, ['C2'], { ...oneKey, gets: 0, puts: 1 }),
    { ...kvOn(three, [], { ...oneKey, gets: 1, puts: 0 }), nodes: ['C1'] },
  ],
  workload: [campaign],
  interventions: [
    happens('apart', SECOND, { kind: 'partition', cuts: aroundLeader }),
    happens('whole', 4 * SECOND, { kind: 'heal', links: aroundLeader.map(({ link }) => link) }),
  ],
  parameters: timingOf('multi-paxos'),
  horizon: 6 * SECOND,
  opening: { time: 980 * MILLISECOND, speed: 0.05, select: 'S1' },
});

const clients = clientsOf(3);

/** The same key-value store, clients and faults as in the scenario `raft-chaos`, but replicated by Multi-Paxos. */
export const chaos = paxosScenario({
  id: 'paxos-chaos',
  text: {
    en: {
      title: 'Multi-Paxos: try to break a linearizable store',
      watch:
        'Three clients read and write two keys, which Multi-Paxos copies to five servers. A linearizable store behaves like a single copy. “Find a bug…” in the ⋯ menu tests that.',
      try: 'Clients read and write. If the leader crashes, do they ever see a wrong value?',
    },
    zh: {
      title: 'Multi-Paxos：试着破坏线性一致的存储',
      watch:
        '三个客户端读写两个键，数据由 Multi-Paxos 复制到五台服务器。线性一致的存储用起来就像只有一份数据。⋯ 菜单里的“找出错误…”会检验这一点。',
      try: '客户端正在读写。如果领导者崩溃，它们会读到错误的值吗？',
    },
  },
  suggestion: crashOfLeader('S2', 'multi-paxos.leader'),
  topology: meshedWithClients(servers, clients, { latency: 2 * MILLISECOND, jitter: 3 * MILLISECOND }),
  processes: [
    multiPaxosOn(servers, { stateMachine: 'kv' }),
    kvOn(servers, clients, { log: 'multi-paxos', interval: 40 * MILLISECOND, count: 80, ...mixedOperations }),
  ],
  parameters: [...timingOf('multi-paxos'), ...clientParameters.filter(({ name }) => name !== 'reads')],
  horizon: 8 * SECOND,
  opening: { time: 450 * MILLISECOND, speed: 0.05, select: 'C1' },
});

/** Raft and Multi-Paxos side by side with the same clients and faults: in both, the leader crashes and restarts. */
export const besideRaft = paxosScenario({
  id: 'paxos-beside-raft',
  text: {
    en: {
      title: 'Raft vs Multi-Paxos: the same crash',
      watch:
        'Raft and Multi-Paxos serve the same clients. S1 leads in both, and crashes at 2 s. Watch what the next leader does first.',
      try: 'The leader crashes. Which recovers sooner, Raft or Multi-Paxos?',
    },
    zh: {
      title: 'Raft 与 Multi-Paxos：同一次崩溃',
      watch: 'Raft 和 Multi-Paxos 服务同样的客户端。两边都由 S1 领导，它在 2 s 时崩溃。注意下一个领导者首先做什么。',
      try: '领导者崩溃后，Raft 和 Multi-Paxos 哪个恢复得更快？',
    },
  },
  suggestion: {
    compares: true,
    answer: {
      en: 'Neither. Both wait for a timeout and then elect a leader: the outage lasts {before.outageMs} with Raft, and {outageMs} with Multi-Paxos.',
      zh: '不相上下。两者都是先等超时，再选出领导者：Raft 中断了 {before.outageMs}，Multi-Paxos 中断了 {outageMs}。',
    },
    figures: [
      figure('outageMs', 'Outage', '服务中断'),
      lastOf('elected', 'kv.proposed', { slot: 'node' }, 'New leader', '新领导者'),
    ],
    expect: [
      'outageMs < 1.1 * before',
      'outageMs > 0.9 * before',
      noted('multi-paxos.leader', {}, { from: 2 }),
      'before.elected != S1',
      'elected != S1',
    ],
  },
  topology: meshedWithClients(servers, clients, { latency: 5 * MILLISECOND, jitter: 0 }),
  processes: [
    { protocol: 'raft', nodes: servers, config: { stateMachine: 'kv' } },
    kvOn(servers, clients, { interval: 40 * MILLISECOND, ...mixedOperations }),
  ],
  workload: [{ time: 10 * MILLISECOND, node: 'S1', process: 'raft', request: { kind: 'campaign' } }],
  interventions: [
    happens('crash', 2 * SECOND, { kind: 'crash', node: 'S1' }),
    happens('back', 4 * SECOND, { kind: 'restart', node: 'S1' }),
  ],
  parameters: [
    {
      ...protocolParameter('protocol', ['raft', 'multi-paxos', 'viewstamped']),
      sets: [{ protocol: 'kv', config: 'log' }],
    },
    ...timingOf('raft', 'multi-paxos', 'viewstamped'),
  ],
  horizon: 8 * SECOND,
  opening: { time: 1950 * MILLISECOND, speed: 0.05, beside: { protocol: 'multi-paxos' } },
});
