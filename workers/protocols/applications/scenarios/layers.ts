import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { LinkSpec, NodeId } from '../../../core/model/topology.ts';
import { mqttSettings } from '../../brokers/public.ts';
import { tcpSettings } from '../../messaging/public.ts';
import { linkStateSettings } from '../../routing/public.ts';
import { abileneTopology } from '../../shared/scenarios/abilene.ts';
import { happens, scenarioOf, violates } from '../../shared/scenarios/builder.ts';
import { city, link } from '../../shared/scenarios/topology.ts';
import { replicationSettings } from '../replication/settings.ts';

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

/** A database above a broker above TCP above Link-State routing: a fibre is cut, and the application feels it. */
export const layers = scenarioOf(
  {
    id: 'application-layers',
    family: 'application',
    text: {
      en: {
        title: 'Network layers: a cut fibre, seen from the application',
        watch:
          'A shop writes to the database db1, which waits for its replica db2 in Chicago. They communicate through an MQTT broker, over TCP and Link-State routing; the four hosts are routers too. At 14 s the fibre IPLS–KSCY is cut, and a write is late.',
        try: 'When “write confirmed late” appears at the top left, click it and follow the causes through all layers to the fibre.',
      },
      zh: {
        title: '网络分层：从应用看一次光纤中断',
        watch:
          '商店向数据库 db1 写入，db1 要等 Chicago 的副本 db2。它们经 MQTT broker 通信，传输层是 TCP，网络层使用链路状态路由，四台主机也兼作路由器。14 s 时 IPLS–KSCY 的光纤被切断，一次写入迟到了。',
        try: '等左上角出现“写入超时确认”后点击它，沿着原因逐层往下，一直追到光纤。',
      },
    },
    suggestion: { at: 14.5 * SECOND, open: 'checks', expect: [violates('replication.in-time')] },
    topology: {
      nodes: [...abileneTopology.nodes, ...hosts.map(([host]) => host)],
      links: [...abileneTopology.links, ...hosts.map(([{ id }, router]) => inHouse(id, router))],
    },
    processes: [
      { protocol: 'link-state', nodes: 'all', config: {} },
      { protocol: 'tcp', nodes: machines, config: { carries: ['mqtt'], nagle: false } },
      {
        protocol: 'mqtt',
        nodes: machines,
        config: {
          broker: 'broker',
          carries: ['replication'],
          consumers: programs,
          subscriptions: programs.map((program) => `to/${program}`),
          qos: 1,
          subscriptionQos: 1,
          handling: [0],
        },
      },
      {
        protocol: 'replication',
        nodes: programs,
        config: {
          servers: ['db1', 'db2'],
          clients: ['shop'],
          mode: 'semi-synchronous',
          warmUp: 3 * SECOND,
          writing: 60 * MILLISECOND,
          deadline: 200 * MILLISECOND,
        },
      },
    ],
    parameters: [
      { sets: [{ protocol: 'link-state', config: 'spfInitial' }], maximum: 60 * SECOND },
      { sets: [{ protocol: 'tcp', config: 'timeoutMin' }] },
      { sets: [{ protocol: 'replication', config: 'mode' }] },
      { sets: [{ protocol: 'replication', config: 'deadline' }] },
    ],
    interventions: [happens('fibre', 14 * SECOND, { kind: 'cut', link: 'IPLS-KSCY' })],
    horizon: 16 * SECOND,
    opening: { time: 13_950 * MILLISECOND, speed: 0.05 },
  },
  { 'link-state': linkStateSettings, tcp: tcpSettings, mqtt: mqttSettings, replication: replicationSettings },
);
