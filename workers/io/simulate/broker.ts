/**
 * A capture of one broker with plain producers and consumers. Its protocol runs with the settings that the packets
 * show: keys, exchanges and sessions, which parts do not have.
 */
import type { Registry } from '../../core/model/protocol.ts';
import { SECOND, writeDuration } from '../../core/model/time.ts';
import type { NodeId, NodeSpec } from '../../core/model/topology.ts';
import { writtenSettings } from '../scenarios/short/values.ts';
import { amqpSetting } from './amqp.ts';
import { kafkaSetting } from './kafka.ts';
import { distinct, grouped, type Message } from './messages.ts';
import { mqttSetting } from './mqtt.ts';
import { linkOf, type BrokerSetup, type Setting } from './setting.ts';
import type { Traffic } from './traffic.ts';

/** The set-ups support only identical producers, consumers that do not publish, and for Kafka one topic and group. */
function isPlain({ calls }: Traffic): boolean {
  const [published, consumed] = [
    calls.filter(({ arrow }) => arrow === 'publishes'),
    calls.filter(({ arrow }) => arrow === 'consumes'),
  ];
  const producers = grouped(published, ({ from }) => from);
  const counts = [...producers.values()].map((own) => own.length);
  const kafka = calls.filter(({ kind }) => kind === 'kafka');
  return (
    published.length + consumed.length === calls.length &&
    counts.every((count) => Math.abs(count - counts[0]!) <= 1 + 0.1 * count) &&
    consumed.every(({ from }) => !producers.has(from)) &&
    distinct(kafka.map(({ topic }) => topic)).length <= 1 &&
    distinct(kafka.flatMap(({ group }) => group ?? [])).length <= 1
  );
}

/** A name that can serve as the id of a node. */
const plainName = /^[a-z][\w-]{0,39}$/i;

/** A simulated client tells its broker the id of its node, so a host with a name of its own gets that as its id. */
function idsOf(nodes: readonly NodeSpec[]): (host: NodeId) => NodeId {
  const named = nodes.filter(
    (node) =>
      plainName.test(node.label) &&
      nodes.every((other) => other === node || (other.label !== node.label && other.id !== node.label)),
  );
  const ids = new Map(named.map(({ id, label }) => [id, label]));
  return (host) => ids.get(host) ?? host;
}

/** @returns null where the traffic needs parts */
export function brokerSetting(traffic: Traffic, hosts: readonly NodeSpec[], registry: Registry): Setting | null {
  if (!isPlain(traffic)) return null;
  const nodeOf = idsOf(hosts);
  const hostOf = new Map(hosts.map(({ id }) => [nodeOf(id), id]));
  const latencyOf = (a: NodeId, b: NodeId): number => traffic.latencyOf(hostOf.get(a)!, hostOf.get(b)!);
  const messages = traffic.messages.map((one): Message => ({ ...one, from: nodeOf(one.from), to: nodeOf(one.to) }));
  const setup: BrokerSetup | null =
    amqpSetting(messages, latencyOf) ?? mqttSetting(messages, latencyOf) ?? kafkaSetting(messages);
  const members = [...(setup?.brokers ?? []), ...(setup?.clients ?? [])];
  // A client that subscribed before the capture began is missing from the set-up.
  const isWhole = traffic.calls.every(({ from, to }) => members.includes(nodeOf(from)) && members.includes(nodeOf(to)));
  if (!setup || !isWhole || distinct(members).length < members.length) return null;
  const { protocol, brokers, config } = setup;
  const { settings } = registry.find((entry) => entry.protocol.name === protocol)!;
  const own = hosts.filter(({ id }) => members.includes(nodeOf(id)));
  const start = Number(config['publishFrom']);
  const seconds = Math.ceil(start / SECOND + Number(config['messages']) / Number(config['publishRate']));
  return {
    document: {
      nodes: own.map((host) => (nodeOf(host.id) === host.label ? host.label : { ...host, id: nodeOf(host.id) })),
      links: {
        shape: 'none',
        pairs: brokers.flatMap((broker, at) =>
          members.slice(at + 1).map((other) => linkOf(other, broker, latencyOf(other, broker))),
        ),
      },
      run: { [protocol]: writtenSettings(settings, config) },
      until: `${seconds + 10}s`,
      // At the first message, when programs have started and subscribed.
      opening: { time: writeDuration(start), speed: 0.1 },
    },
    calls: traffic.calls,
    hosts: own.map(({ id }) => id),
    nodeOf,
    guessed: traffic.calls.some(({ arrow, latency }) => arrow === 'consumes' && latency === null) ? ['work'] : [],
  };
}
