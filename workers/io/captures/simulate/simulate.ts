/** From a capture to a run with the same hosts, delays, sizes and rates, which can be cut and changed. */
import { InputError } from '../../text/input-error.ts';
import { parametersOf } from '../../../core/model/parameter.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import type { ProcessSpec, Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { DEFAULT_DETECTION, type LinkSpec, type NodeId } from '../../../core/model/topology.ts';
import { amqpSetting } from './amqp.ts';
import { messagesIn, sightingsIn } from './messages.ts';
import { kafkaSetting } from './kafka.ts';
import { mqttSetting } from './mqtt.ts';
import { requestsSetting } from './requests.ts';
import type { Simulated } from './setting.ts';

/** Where nothing tells how far away a host is, its link still needs some time. */
const LATENCY_MIN = MILLISECOND / 10;

/** Protocols that stand on connections. */
const carried = ['rabbitmq', 'mqtt', 'kafka'];

/** The links between those that take part. One that the capture lacks is like the first that it has. */
function linksOf(capture: Scenario, { nodes, hubs = [] }: Simulated): readonly LinkSpec[] {
  const links = capture.topology.links.filter(({ ends }) => ends.every((end) => nodes.includes(end)));
  for (const hub of hubs) {
    const reached = new Set(links.flatMap(({ ends }) => (ends.includes(hub) ? ends : [])));
    for (const node of nodes) {
      if (node !== hub && !reached.has(node)) links.push({ ...links[0]!, id: `${node}-${hub}`, ends: [node, hub] });
    }
  }
  return links.map((link) => {
    const direction = {
      ...link.directions[0],
      latency: Math.max(LATENCY_MIN, link.directions[0].latency),
      bandwidth: 1_000_000_000,
    };
    return { ...link, directions: [direction, direction], detection: DEFAULT_DETECTION };
  });
}

/** A name that can serve as the id of a node. */
const plainName = /^[a-z][\w-]{0,39}$/i;

/** A simulated client tells its broker the id of its node, so a host with a name of its own gets that as its id. */
function byNames(capture: Scenario): Scenario {
  const { nodes, links } = capture.topology;
  const named = nodes.filter(
    (node) =>
      plainName.test(node.label) &&
      nodes.every((other) => other === node || (other.label !== node.label && other.id !== node.label)),
  );
  const ids = new Map(named.map(({ id, label }) => [id, label]));
  const idOf = (node: NodeId): NodeId => ids.get(node) ?? node;
  const packets = sightingsIn(capture).map((packet) => ({
    ...packet,
    from: idOf(packet.from),
    to: packet.to.map(idOf),
  }));
  return {
    ...capture,
    topology: {
      nodes: nodes.map((node) => ({ ...node, id: idOf(node.id) })),
      links: links.map((link) => ({ ...link, ends: [idOf(link.ends[0]), idOf(link.ends[1])] })),
    },
    processes: capture.processes.map((process) => ({ ...process, config: { packets } })),
  };
}

/** @throws InputError where the capture has nothing that could be simulated */
export function simulated(recorded: Scenario, registry: Registry): Scenario {
  const capture = byNames(recorded);
  const packets = sightingsIn(capture);
  const latencies = new Map<string, Nanoseconds>(
    capture.topology.links.flatMap(
      ({ ends: [a, b], directions: [{ latency }] }) =>
        [
          [`${a} ${b}`, latency],
          [`${b} ${a}`, latency],
        ] as const,
    ),
  );
  const latencyOf = (a: NodeId, b: NodeId): Nanoseconds => latencies.get(`${a} ${b}`) ?? 0;
  const messages = messagesIn(packets);
  const found =
    amqpSetting(messages, latencyOf) ??
    mqttSetting(messages, latencyOf) ??
    kafkaSetting(messages) ??
    requestsSetting(packets, latencyOf);
  if (!found) throw new InputError('capture.no-setting');
  const { protocol, nodes, config, parameters, below = [] } = found;
  const processes: readonly ProcessSpec[] = [
    ...(carried.includes(protocol) ? [{ protocol: 'tcp', nodes, config: { carries: [protocol] } }] : []),
    ...below,
    { protocol, nodes, config },
  ];
  const settings = new Map(registry.map((entry) => [entry.protocol.name, entry.settings]));
  const { en, zh } = capture.text;
  return {
    ...capture,
    id: `${capture.id.slice(0, 80)}-simulated`,
    text: {
      en: {
        title: `${en.title}, simulated`,
        watch: 'A simulation with the same hosts, delays, sizes and rates as in the capture.',
        try: 'Cut a link or crash a host, and see what would have happened.',
      },
      zh: {
        title: `${zh.title}（模拟）`,
        watch: '这是一次模拟，主机、时延、数据大小和速率都取自抓包记录。',
        try: '切断一条链路，或者让一台主机崩溃，看看当时会发生什么。',
      },
    },
    topology: { nodes: capture.topology.nodes.filter(({ id }) => nodes.includes(id)), links: linksOf(capture, found) },
    processes,
    parameters: parametersOf(
      parameters.map((name) => ({ sets: [{ protocol, config: name }] })),
      processes,
      settings,
    ),
    horizon: capture.horizon + 5 * SECOND,
    // At the first message, when programs have started and subscribed.
    opening: { time: Number(config['publishFrom'] ?? config['start']), speed: 0.1 },
  };
}
