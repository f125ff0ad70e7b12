import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { WorkloadRequest } from '../../../core/model/scenario.ts';
import { clientParameters, kvOn } from '../../consensus/public.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { clientMesh, clientsOf, meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { paxosScenario, timingOf, viewstampedOn } from './build.ts';

const [group, clients] = [serversOf(5), clientsOf(2)];

/** S1, the primary of view 1, crashes, and S2 takes over as the primary of view 2. */
export const viewChange = paxosScenario({
  id: 'paxos-view-change',
  text: {
    en: {
      title: 'Viewstamped Replication: a view change',
      watch:
        'S1, the primary of view 1, crashes. The view number determines the primary, so S2 is next. A majority must agree to view 2 and send their logs to S2.',
      try: 'Crash S2 as well, before it begins its view. Who comes next? Then restart S1: which log does it get?',
    },
    zh: {
      title: 'Viewstamped Replication：视图变更',
      watch:
        '视图 1 的主副本 S1 崩溃了。主副本由视图编号决定，所以接下来是 S2：多数副本要同意进入视图 2，并把日志交给 S2。',
      try: '在 S2 开始它的视图之前，让它也崩溃。接下来轮到谁？然后重启 S1：它得到的是哪份日志？',
    },
  },
  suggestion: {
    at: 1100 * MILLISECOND,
    do: [{ kind: 'crash', node: 'S2' }],
    expect: [noted('viewstamped.leader', { node: 'S3' })],
  },
  topology: { nodes: nodesOf([...group, ...clients]), links: clientMesh(group, clients) },
  processes: [
    viewstampedOn(group, { stateMachine: 'kv' }),
    kvOn(group, clients, {
      log: 'viewstamped',
      interval: 40 * MILLISECOND,
      count: 80,
      keys: ['x', 'y'],
      gets: 2,
      puts: 2,
      compareAndSets: 1,
      timeout: 200 * MILLISECOND,
    }),
  ],
  interventions: [happens('crash', SECOND, { kind: 'crash', node: 'S1' })],
  parameters: [...timingOf('viewstamped'), ...clientParameters.filter(({ name }) => name !== 'reads')],
  horizon: 8 * SECOND,
  opening: { time: 980 * MILLISECOND, speed: 0.02, select: 'S2' },
});

const replicas = serversOf(3);
const commands = Array.from({ length: 20 }, (_item, at): WorkloadRequest => ({
  time: (50 + 50 * at) * MILLISECOND,
  node: 'S1',
  process: 'viewstamped',
  request: { kind: 'propose', data: `x ← ${at + 1}` },
}));

/** S3 crashes and loses all its state, including its disk, and has to recover from the other replicas. */
export const amnesia = paxosScenario({
  id: 'paxos-amnesia',
  text: {
    en: {
      title: 'Viewstamped Replication: recovery without a disk',
      watch:
        'S3 crashes, loses its disk and restarts with no state. It may take part again only after a majority has told it the current view and the primary has sent it the log.',
      try: 'Crash S2 just before S3 is back: S3 has to wait. Then restart S2 as well: why do both wait for ever?',
    },
    zh: {
      title: 'Viewstamped Replication：没有磁盘也能恢复',
      watch:
        'S3 崩溃并丢失磁盘，重启后没有任何状态。它必须先从多数副本得知当前视图，并从主副本取得日志，才能重新参与协议。',
      try: '在 S3 回来之前让 S2 崩溃：S3 只能等待。再重启 S2：为什么两个都会一直等下去？',
    },
  },
  suggestion: {
    at: 470 * MILLISECOND,
    do: [{ kind: 'crash', node: 'S2' }],
    expect: [noted('viewstamped.recovered', {}, { to: 0 })],
  },
  topology: { nodes: nodesOf(replicas), links: meshOf(replicas) },
  processes: [viewstampedOn(replicas)],
  workload: commands,
  interventions: [
    happens('crash', 320 * MILLISECOND, { kind: 'crash', node: 'S3', disk: 'lost' }),
    happens('back', 480 * MILLISECOND, { kind: 'restart', node: 'S3' }),
  ],
  parameters: timingOf('viewstamped'),
  horizon: 5 * SECOND,
  opening: { time: 470 * MILLISECOND, speed: 0.01, select: 'S3' },
});

/**
 * Sends requests to all replicas continuously. A deposed primary that does not know it yet keeps appending them, so the
 * longest log need not be the one from the latest view.
 */
const asked = Array.from({ length: 120 }, (_round, at) =>
  replicas.map((node): WorkloadRequest => ({
    time: (50 + 30 * at) * MILLISECOND,
    node,
    process: 'viewstamped',
    request: { kind: 'propose', data: `x ← ${node}.${at + 1}` },
  })),
).flat();

export const viewChaos = paxosScenario({
  id: 'paxos-view-chaos',
  text: {
    en: {
      title: 'Viewstamped Replication: the longest log can lose',
      watch:
        'All three replicas get requests, and only the primary accepts them. If it is cut off, it keeps appending to its own log while the others commit in a later view.',
      try: 'Cut S1 off, wait for the next primary, crash that one, and restore S1’s links. Whose log does the new view take: the longer one, or the one from the later view?',
    },
    zh: {
      title: 'Viewstamped Replication：最长的日志未必最新',
      watch:
        '三个副本都不断收到请求，只有主副本会接受。主副本被隔离后，仍继续追加自己的日志；其他副本则在较新的视图里提交操作。',
      try: '隔离 S1，等下一个主副本出现，让它崩溃，再恢复 S1 的链路。新视图采用谁的日志：较长的那份，还是视图较新的那份？',
    },
  },
  suggestion: {
    label: { en: 'Cut S1 off', zh: '隔开 S1' },
    do: [{ kind: 'partition', cuts: ['S1-S2', 'S1-S3'].map((link) => ({ link })) }],
    expect: [noted('viewstamped.leader', { node: 'S2' })],
  },
  topology: { nodes: nodesOf(replicas), links: meshOf(replicas) },
  processes: [viewstampedOn(replicas)],
  workload: asked,
  parameters: timingOf('viewstamped'),
  horizon: 6 * SECOND,
  opening: { time: 400 * MILLISECOND, speed: 0.02, select: 'S1' },
});
