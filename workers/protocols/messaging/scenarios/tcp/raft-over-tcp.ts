import { LINKS, type ParameterDraft } from '../../../../core/model/parameter.ts';
import type { ProcessSpec } from '../../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { campaignAt, proposals, raftOn } from '../../../consensus/public.ts';
import { scenarioOf } from '../../../shared/scenarios/builder.ts';
import { meshOf, nodesOf, serversOf } from '../../../shared/scenarios/topology.ts';
import { tcpSettings } from '../../tcp/settings.ts';

const servers = serversOf(3);

const processes: readonly ProcessSpec[] = [
  { protocol: 'tcp', nodes: servers, config: { carries: ['raft'], nagle: false } },
  raftOn(servers),
];

const parameters: readonly ParameterDraft[] = [
  { sets: [{ protocol: 'tcp', config: 'carries' }] },
  { sets: [{ protocol: LINKS, config: 'loss' }], default: 0.03 },
  { sets: [{ protocol: LINKS, config: 'latency' }], default: 20 * MILLISECOND },
  { sets: [{ protocol: 'tcp', config: 'timeoutMin' }] },
  { sets: [{ protocol: 'tcp', config: 'sack' }] },
  { sets: [{ protocol: 'tcp', config: 'nagle' }] },
];

/** Raft knows nothing of what carries its messages. */
export const raftOverTcp = scenarioOf(
  {
    family: 'message',
    id: 'message-raft-over-tcp',
    text: {
      en: {
        title: 'Raft over TCP: heartbeats on a lossy link',
        watch:
          'Each message between the servers travels over TCP, and 3% of all packets are lost. One reply from S2 was just lost. The next ones arrive, but S1 cannot read them until 330 ms: TCP delivers bytes in order, even though Raft does not need that.',
        try: 'Run it again with Nagle’s algorithm on. Small messages now wait for acknowledgements, and followers that get their heartbeats too late elect a new leader.',
      },
      zh: {
        title: 'TCP 上的 Raft：丢包链路上的心跳',
        watch:
          '服务器之间的每条消息都经 TCP 传送，3% 的数据包会丢失。S2 的一个应答刚刚丢了，之后的应答陆续到达，S1 却要到 330 ms 才能读取：TCP 必须按序交付，尽管 Raft 并不需要。',
        try: '打开 Nagle 算法重新运行。小消息要等确认才能发出，迟迟收不到心跳的跟随者就会选出新的领导者。',
      },
    },
    suggestion: { set: { nagle: true }, expect: ['leaderElections >= 2'] },
    topology: { nodes: nodesOf(servers), links: meshOf(servers, { latency: 20 * MILLISECOND, jitter: 0, loss: 0.03 }) },
    processes,
    parameters,
    workload: [campaignAt(10 * MILLISECOND, 'S1'), ...proposals('S1', 200 * MILLISECOND, 10 * MILLISECOND, 400)],
    horizon: 10 * SECOND,
    opening: { time: 275 * MILLISECOND, speed: 0.005, select: 'S1' },
  },
  { tcp: tcpSettings },
);
