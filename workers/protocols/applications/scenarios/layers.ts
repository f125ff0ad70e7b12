import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { LinkSpec, NodeId } from '../../../core/model/topology.ts';
import { abileneTopology } from '../../shared/scenarios/abilene.ts';
import { happens, onAllNodes, parametersFor } from '../../shared/scenarios/builder.ts';
import { figure, holds, sinceAction } from '../../shared/scenarios/question.ts';
import { city, link } from '../../shared/scenarios/topology.ts';
import { applicationScenario, brokerBelow } from './build.ts';

/** Machines in Los Angeles, and one in Chicago; each is linked to the router of its city. */
const hosts = [
  [city('shop', 'Shop, Los Angeles', 36.2, -127.5), 'LOSA'],
  [city('db1', 'Database, Los Angeles', 31.5, -125.5), 'LOSA'],
  [city('broker', 'Broker, Los Angeles', 28.2, -119.5), 'LOSA'],
  [city('db2', 'Replica, Chicago', 47.5, -87.6), 'CHIN'],
] as const;
const programs: readonly NodeId[] = ['shop', 'db1', 'db2'];
const machines: readonly NodeId[] = hosts.map(([{ id }]) => id);
const inHouse = (machine: NodeId, router: NodeId): LinkSpec =>
  link(machine, router, { latency: 200_000, bandwidth: 1_000_000_000 });

/** A database over a broker, TCP and Link-State routing: a fibre cut shows up in the application. */
export const layers = applicationScenario({
  id: 'application-layers',
  text: {
    en: {
      title: 'Network layers: a cut fibre, seen from the application',
      watch:
        'The shop writes to db1, which waits for its replica db2 in Chicago, through MQTT over TCP over Link-State routing. At 14 s the fibre IPLS–KSCY is cut.',
      try: 'A fibre is cut, and a write is late. Would faster rerouting put it on time?',
    },
    zh: {
      title: '网络分层：从应用看一次光纤中断',
      watch:
        '商店向 db1 写入，db1 要等 Chicago 的副本 db2。消息依次经过 MQTT、TCP 和链路状态路由。14 s 时 IPLS–KSCY 的光纤被切断。',
      try: '光纤断了，一次写入迟到。路由器更快改道，它就能准时吗？',
    },
  },
  suggestion: {
    label: { en: 'Reroute without delay', zh: '立即改道' },
    at: 13_950 * MILLISECOND,
    do: [{ kind: 'configure', process: 'link-state', set: { spfInitial: 0 } }],
    answer: {
      en: 'Yes. The route is repaired {decrease.convergenceTimeMs} sooner, so TCP has no lost packet to send again. The slowest write takes {slowestMs} instead of {before.slowestMs}.',
      zh: '能。路由早了 {decrease.convergenceTimeMs} 恢复，TCP 也就没有丢包要重传。最慢的写入从 {before.slowestMs} 降到 {slowestMs}。',
    },
    figures: [
      figure('convergenceTimeMs', 'Time to reroute', '改道用时'),
      sinceAction('slowestMs', 'delayP99Ms', 'Slowest write', '最慢的写入'),
    ],
    expect: [
      'convergenceTimeMs < before',
      holds('replication.in-time'),
      'slowestMs < 0.5 * before',
      'windowsHalved = 0',
      'timeouts = 0',
    ],
  },
  topology: {
    nodes: [...abileneTopology.nodes, ...hosts.map(([host]) => host)],
    links: [...abileneTopology.links, ...hosts.map(([{ id }, router]) => inHouse(id, router))],
  },
  processes: [
    onAllNodes('link-state'),
    ...brokerBelow('replication', programs, machines),
    {
      protocol: 'replication',
      nodes: programs,
      config: {
        servers: ['db1', 'db2'],
        clients: ['shop'],
        mode: 'semi-synchronous',
        warmUp: 10_500 * MILLISECOND,
        writing: 60 * MILLISECOND,
        deadline: 200 * MILLISECOND,
      },
    },
  ],
  parameters: [
    { sets: [{ protocol: 'link-state', config: 'spfInitial' }], maximum: 60 * SECOND },
    { sets: [{ protocol: 'tcp', config: 'timeoutMin' }] },
    ...parametersFor('replication', ['mode', 'deadline']),
  ],
  interventions: [happens('fibre', 14 * SECOND, { kind: 'cut', link: 'IPLS-KSCY' })],
  horizon: 16 * SECOND,
  opening: { time: 13_950 * MILLISECOND, speed: 0.05 },
});
