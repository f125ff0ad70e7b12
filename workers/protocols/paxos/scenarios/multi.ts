import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { WorkloadRequest } from '../../../core/model/scenario.ts';
import { clientParameters, kvOn } from '../../consensus/public.ts';
import { happens, noted, violates } from '../../shared/scenarios/builder.ts';
import { clientMesh, clientsOf, meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { multiPaxosOn, paxosScenario, timingOf } from './build.ts';

const servers = serversOf(5);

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
        'S1 asks for promises once, for all slots of the log. After that each command takes one round trip: an Accept and its reply.',
      try: 'Count the messages of the first command and of the second. Then crash S1: what does the next leader have to do first? The remaining commands are still addressed to S1, so they fail.',
    },
    zh: {
      title: 'Multi-Paxos：准备一次，接受多次',
      watch: 'S1 只请求一次承诺，适用于日志的所有槽位。此后每条命令只需一次往返：发出 Accept，收到答复。',
      try: '数一数第一条和第二条命令各用了多少消息。然后让 S1 崩溃：下一个领导者首先要做什么？剩下的命令仍然发给 S1，所以都会失败。',
    },
  },
  suggestion: {
    at: 300 * MILLISECOND,
    do: [{ kind: 'crash', node: 'S1' }],
    expect: [noted('multi-paxos.campaign'), 'ballotsWon >= 2'],
  },
  topology: { nodes: nodesOf(servers), links: meshOf(servers) },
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
        'Every Accept for the first command is lost; the second command arrives. Then S1 crashes. The next leader finds a value for slot 2 but none for slot 1, and fills the gap with a no-op.',
      try: 'Restart S1 and watch its log. It alone has x ← 1 in slot 1: what becomes of that command?',
    },
    zh: {
      title: 'Multi-Paxos：日志里的空洞',
      watch:
        '第一条命令的 Accept 全部丢失，第二条正常到达，随后 S1 崩溃。新的领导者发现槽位 2 有值而槽位 1 没有，于是用空操作填补空缺。',
      try: '重启 S1，看它的日志。只有它的槽位 1 里是 x ← 1：这条命令会怎样？',
    },
  },
  suggestion: {
    at: 400 * MILLISECOND,
    do: [{ kind: 'restart', node: 'S1' }],
    select: 'S1',
    expect: [
      noted('multi-paxos.recover', { node: 'S1' }),
      { kind: 'check', invariant: 'multi-paxos.slot-agreement', violated: false },
    ],
  },
  topology: { nodes: nodesOf(servers), links: meshOf(servers, { jitter: 0 }) },
  processes: [multiPaxosOn(servers)],
  workload: [campaign, proposes(60, 'S1', 'x ← 1'), proposes(70, 'S1', 'x ← 2')],
  interventions: [
    ...servers.slice(1).map((server) =>
      happens(`lose-${server}`, 59 * MILLISECOND, {
        kind: 'set-link',
        link: `S1-${server}`,
        from: 'S1',
        set: { loss: 1 },
      }),
    ),
    ...servers.slice(1).map((server) =>
      happens(`mend-${server}`, 65 * MILLISECOND, {
        kind: 'set-link',
        link: `S1-${server}`,
        from: 'S1',
        set: { loss: 0 },
      }),
    ),
    happens('crash', 76 * MILLISECOND, { kind: 'crash', node: 'S1' }),
  ],
  parameters: timingOf('multi-paxos'),
  horizon: 5 * SECOND,
  opening: { time: 58 * MILLISECOND, speed: 0.01, select: 'S2' },
});

const [three, two] = [serversOf(3), clientsOf(2)];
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
const failoverPlaces = new Map([
  ['C1', [0, 200]],
  ['S1', [230, 200]],
  ['S2', [620, 40]],
  ['S3', [620, 360]],
  ['C2', [900, 200]],
] as const);

/** The leader is partitioned from the majority without knowing it, and can neither commit writes nor answer reads. */
export const failover = paxosScenario({
  id: 'paxos-failover',
  text: {
    en: {
      title: 'Multi-Paxos: the leader is cut off',
      watch:
        'C1 reads, C2 writes. At 1 s the leader S1 is cut off together with C1, and the others elect a new one. S1 still acts as leader, but no majority answers it, so C1 gets no answer.',
      try: 'Turn off the rule that a leader asks whether it still leads: C1 now reads stale values.',
    },
    zh: {
      title: 'Multi-Paxos：领导者被隔离',
      watch:
        'C1 读，C2 写。1 s 时，领导者 S1 连同 C1 被隔离，其余服务器选出新的领导者。S1 仍认为自己是领导者，却得不到多数派的答复，C1 的读请求也就没有结果。',
      try: '关掉“领导者在答复读请求之前确认自己仍在领导”：C1 就会读到旧值。',
    },
  },
  suggestion: { bugs: ['read-unconfirmed'], expect: [violates('linearizability')] },
  topology: {
    nodes: [...failoverPlaces].map(([id, [x, y]]) => ({ id, label: id, drawn: { x, y } })),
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

const [cluster, clients] = [serversOf(5), clientsOf(3)];

/** The same key-value store, clients and faults as in the scenario `raft-chaos`, but replicated by Multi-Paxos. */
export const chaos = paxosScenario({
  id: 'paxos-chaos',
  text: {
    en: {
      title: 'Multi-Paxos: try to break a linearizable store',
      watch:
        'Three clients read and write two keys, replicated on five servers by Multi-Paxos. Whichever servers and links fail, the clients must see one consistent store.',
      try: 'Crash the leader, and see how long the clients wait. Then open the Raft scenario “Raft: try to break a linearizable store” and do the same.',
    },
    zh: {
      title: 'Multi-Paxos：试着破坏线性一致的存储',
      watch:
        '三个客户端读写两个键，数据由 Multi-Paxos 复制到五台服务器。无论哪些服务器或链路出故障，客户端看到的数据都必须一致。',
      try: '让领导者崩溃，看客户端要等多久。然后打开 Raft 的“Raft：试着破坏线性一致的存储”，做同样的事。',
    },
  },
  suggestion: {
    label: { en: 'Crash the leader', zh: '让领导者崩溃' },
    at: SECOND,
    do: [{ kind: 'crash', node: 'S2' }],
    expect: ['operationGapMaxMs > 2 * before', { kind: 'check', invariant: 'linearizability', violated: false }],
  },
  topology: {
    nodes: nodesOf([...cluster, ...clients]),
    links: clientMesh(cluster, clients, { latency: 2 * MILLISECOND, jitter: 3 * MILLISECOND }),
  },
  processes: [
    multiPaxosOn(cluster, { stateMachine: 'kv' }),
    kvOn(cluster, clients, {
      log: 'multi-paxos',
      interval: 40 * MILLISECOND,
      count: 80,
      keys: ['x', 'y'],
      gets: 2,
      puts: 2,
      compareAndSets: 1,
      timeout: 200 * MILLISECOND,
    }),
  ],
  parameters: [...timingOf('multi-paxos'), ...clientParameters.filter(({ name }) => name !== 'reads')],
  horizon: 8 * SECOND,
  opening: { time: 400 * MILLISECOND, speed: 0.05, select: 'C1' },
});

/** Raft and Multi-Paxos side by side with the same clients and faults: in both, the leader crashes and restarts. */
export const besideRaft = paxosScenario({
  id: 'paxos-beside-raft',
  text: {
    en: {
      title: 'Raft vs Multi-Paxos: the same crash',
      watch:
        'Run A uses Raft and run B Multi-Paxos, with the same clients and the same faults. S1 leads in both and crashes at 2 s. Compare how long the clients get no answer, and what the next leader does first.',
      try: 'Play on past the crash, then read the tab “Compare”: packets, data and the time without a leader.',
    },
    zh: {
      title: 'Raft 与 Multi-Paxos：同一次崩溃',
      watch:
        '运行 A 用 Raft，运行 B 用 Multi-Paxos，客户端和故障都相同。两边都由 S1 领导，它在 2 s 时崩溃。比较客户端多久得不到答复，以及下一个领导者首先做什么。',
      try: '播放到崩溃之后，再看“比较”页：包数、数据量和没有领导者的时长。',
    },
  },
  suggestion: {
    label: { en: 'Compare after the crash', zh: '比较崩溃之后的结果' },
    at: 3 * SECOND,
    open: 'charts',
    expect: ['leaderElections = 2'],
  },
  topology: {
    nodes: nodesOf([...cluster, ...clients]),
    links: clientMesh(cluster, clients, { latency: 5 * MILLISECOND, jitter: 0 }),
  },
  processes: [
    { protocol: 'raft', nodes: cluster, config: { stateMachine: 'kv' } },
    kvOn(cluster, clients, {
      interval: 40 * MILLISECOND,
      keys: ['x', 'y'],
      gets: 2,
      puts: 2,
      compareAndSets: 1,
      timeout: 200 * MILLISECOND,
    }),
  ],
  workload: [{ time: 10 * MILLISECOND, node: 'S1', process: 'raft', request: { kind: 'campaign' } }],
  interventions: [
    happens('crash', 2 * SECOND, { kind: 'crash', node: 'S1' }),
    happens('back', 4 * SECOND, { kind: 'restart', node: 'S1' }),
  ],
  parameters: [
    {
      name: 'protocol',
      type: 'text',
      choices: ['raft', 'multi-paxos', 'viewstamped'],
      default: 'raft',
      sets: [{ protocol: 'kv', config: 'log' }],
      exchanges: true,
    },
    ...timingOf('raft', 'multi-paxos', 'viewstamped'),
  ],
  horizon: 8 * SECOND,
  opening: { time: 1950 * MILLISECOND, speed: 0.05, beside: { protocol: 'multi-paxos' } },
});
