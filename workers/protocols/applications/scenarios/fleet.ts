/** Three gateways with a thousand sensors each, on lines of mobile operators, and the log that they write to. */
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { mqttSettings } from '../../brokers/public.ts';
import { tcpSettings } from '../../messaging/public.ts';
import { happens, parametersFor, scenarioOf, violates } from '../../shared/scenarios/builder.ts';
import { link, nodesOf } from '../../shared/scenarios/topology.ts';
import { fleetSettings } from '../fleet/settings.ts';

const gateways: readonly NodeId[] = ['port', 'hill', 'mill'];
const mobile = { latency: 60 * MILLISECOND, bandwidth: 250_000, loss: 0.02 };

export const sensorFleet = scenarioOf(
  {
    id: 'application-sensor-fleet',
    family: 'application',
    text: {
      en: {
        title: 'IoT batching: an alarm among 3,000 sensors',
        watch:
          'Each gateway batches the readings of 1,000 sensors. An alarm must reach the log within a second, but waits for its batch. From 10 s to 20 s the gateway “port” is cut off, and its full buffer drops readings.',
        try: 'Turn on “alarms do not wait for a batch”. Which alarms are still late, and why?',
      },
      zh: {
        title: '物联网批量上报：三千个传感器里的一次告警',
        watch:
          '每个网关接收一千个传感器的读数，分批写入日志。警报必须在一秒内送达，却要等所在的批次一起发送。10 s 到 20 s 之间网关 port 断线：缓冲区渐满，最旧的读数被丢弃。',
        try: '打开“警报不等批次”。哪些警报仍然迟到？为什么？',
      },
    },
    suggestion: { set: { alarmsFirst: true }, expect: ['alarmsLate < 0.5 * before', 'alarmsLate >= 1'] },
    topology: { nodes: nodesOf([...gateways, 'log']), links: gateways.map((gateway) => link(gateway, 'log', mobile)) },
    processes: [{ protocol: 'fleet', nodes: 'all', config: { gateways, log: 'log', buffer: 600 } }],
    parameters: parametersFor('fleet', [
      'alarmsFirst',
      'linger',
      'batchSize',
      'buffer',
      'devices',
      'radioLoss',
      'deadline',
    ]),
    interventions: [
      happens('port is cut off', 10 * SECOND, { kind: 'cut', link: 'port-log' }),
      happens('port is back', 20 * SECOND, { kind: 'restore', link: 'port-log' }),
    ],
    horizon: 40 * SECOND,
    opening: { time: 7 * SECOND, speed: 0.5 },
  },
  { fleet: fleetSettings },
);

const programs: readonly NodeId[] = [...gateways, 'log'];

/** The same sensors above a broker and TCP. */
export const fleetBroker = scenarioOf(
  {
    id: 'application-fleet-broker',
    family: 'application',
    text: {
      en: {
        title: 'IoT over MQTT: alarms wait for TCP’s back-off',
        watch:
          'The batches of 3,000 sensors go through an MQTT broker over TCP. The log is cut off from 10 s to 14 s, but alarms reach it only at 17.3 s: TCP doubles its timeout after each failed attempt.',
        try: 'When “arrived late” appears at the top left, click it and follow the causes through the broker and TCP to the cut.',
      },
      zh: {
        title: 'MQTT 物联网：告警卡在 TCP 的退避上',
        watch:
          '三千个传感器的读数分批通过 TCP 发送，由 MQTT broker 转发。10 s 到 14 s 之间日志服务器断线，警报却到 17.3 s 时才送达：TCP 每重传失败一次，超时时间就加倍。',
        try: '等左上角出现“警报超时送达”后点击它，沿着原因经过 broker 和 TCP，一直追到断线。',
      },
    },
    suggestion: { at: 17.5 * SECOND, open: 'checks', expect: [violates('fleet.in-time')] },
    topology: {
      nodes: nodesOf([...gateways, 'broker', 'log']),
      links: [
        ...gateways.map((gateway) => link(gateway, 'broker', { latency: 60 * MILLISECOND, bandwidth: 2_000_000 })),
        link('broker', 'log', { latency: 5 * MILLISECOND, bandwidth: 100_000_000 }),
      ],
    },
    processes: [
      { protocol: 'tcp', nodes: 'all', config: { carries: ['mqtt'], nagle: false } },
      {
        protocol: 'mqtt',
        nodes: 'all',
        config: {
          broker: 'broker',
          carries: ['fleet'],
          consumers: programs,
          subscriptions: programs.map((program) => `to/${program}`),
          qos: 1,
          subscriptionQos: 1,
          handling: [0],
        },
      },
      {
        protocol: 'fleet',
        nodes: programs,
        config: { gateways, log: 'log', linger: 500 * MILLISECOND, requestTimeout: 10 * SECOND },
      },
    ],
    parameters: parametersFor('fleet', [
      'linger',
      'batchSize',
      'alarmsFirst',
      'buffer',
      'devices',
      'radioLoss',
      'deadline',
    ]),
    interventions: [
      happens('the log is cut off', 10 * SECOND, { kind: 'cut', link: 'broker-log' }),
      happens('the log is back', 14 * SECOND, { kind: 'restore', link: 'broker-log' }),
    ],
    horizon: 30 * SECOND,
    opening: { time: 9.5 * SECOND, speed: 0.5 },
  },
  { tcp: tcpSettings, mqtt: mqttSettings, fleet: fleetSettings },
);
