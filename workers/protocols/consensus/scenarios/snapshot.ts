import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { clientsOf, meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { campaignAt, kvOn, raftOn } from '../public.ts';
import { raftScenario, timingParameters } from './build.ts';

const servers = serversOf(3);
const clients = clientsOf(1);
const links = meshOf([...servers, ...clients], { latency: 10 * MILLISECOND, jitter: 2 * MILLISECOND });
/** S3 has a slow link. */
const thin = links.map((link) =>
  link.ends.includes('S3')
    ? {
        ...link,
        directions: [
          { ...link.directions[0], bandwidth: 64_000 },
          { ...link.directions[1], bandwidth: 64_000 },
        ] as const,
      }
    : link,
);
const work = {
  start: 300 * MILLISECOND,
  interval: 20 * MILLISECOND,
  count: 60,
  gets: 0,
  puts: 1,
  compareAndSets: 0,
  keys: ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'],
};

/** A follower that was away so long that the entries it lacks have been compacted. */
export const snapshot = raftScenario({
  id: 'raft-snapshot',
  text: {
    en: {
      title: 'Raft: a follower catches up by snapshot',
      watch:
        'S3 is down from 0.5 to 4 s. By then the next entries it needs are in a snapshot (the teal range of a log), which the leader sends in chunks over a slow link.',
      try: 'In the inspector of S1, watch the next index of S3 fall below the start of the log. Then cut S3 off during the transfer, and restore its links.',
    },
    zh: {
      title: 'Raft：跟随者靠快照追上进度',
      watch:
        'S3 从 0.5 s 到 4 s 停机。它接下来需要的条目此时已压缩成快照（日志中青色的一段），领导者只能通过一条慢速链路分块发送快照。',
      try: '在 S1 的详情里观察 S3 的“下一条”（nextIndex）落到日志起点之前。再在传输过程中隔离 S3，然后恢复它的链路。',
    },
  },
  suggestion: {
    label: { en: 'Cut S3 off', zh: '隔开 S3' },
    at: 4200 * MILLISECOND,
    do: [{ kind: 'partition', cuts: ['S1-S3', 'S2-S3'].map((link) => ({ link })) }],
    expect: [noted('raft.snapshot-installed', {}, { to: 0 })],
  },
  topology: { nodes: nodesOf([...servers, ...clients]), links: thin },
  processes: [
    raftOn(servers, { stateMachine: 'kv', snapshotThreshold: 20, snapshotChunk: 64, entriesMax: 4 }),
    kvOn(servers, clients, work),
  ],
  parameters: [
    ...timingParameters,
    { sets: [{ protocol: 'raft', config: 'snapshotThreshold' }], maximum: 100_000 },
    { sets: [{ protocol: 'raft', config: 'snapshotChunk' }], minimum: 16, maximum: 1_000_000 },
  ],
  workload: [campaignAt(10 * MILLISECOND, 'S1')],
  interventions: [
    happens('S3-away', 500 * MILLISECOND, { kind: 'crash', node: 'S3' }),
    happens('S3-back', 4 * SECOND, { kind: 'restart', node: 'S3' }),
  ],
  horizon: 10 * SECOND,
  opening: { time: 3.98 * SECOND, speed: 0.05, select: 'S1' },
});
