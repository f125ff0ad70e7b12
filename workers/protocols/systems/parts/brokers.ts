/** The processes of a broker: its own nodes, and a client on each node that publishes or consumes. */
import type { ProcessSpec } from '../../../core/model/scenario.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { controllersOn, kafkaSettings, mqttSettings, quorumRaftOn, rabbitmqSettings } from '../../brokers/public.ts';
import { callersOf, endOf, endsOf, groupOf, instancesOf, numberOf, settingOf, settingsFor, type Part } from './part.ts';

export const isBroker = ({ is }: Part): boolean => is === 'kafka' || is === 'rabbitmq' || is === 'mqtt';

/** The broker from which a part consumes. */
export function brokerOf(parts: readonly Part[], part: Part): Part | undefined {
  return endsOf(parts, part, 'consumes')[0];
}

const arrowsTo = (broker: Part, arrows: readonly string[] = []): readonly string[] =>
  arrows.filter((text) => endOf(text).part === broker.name);

type Listed = JsonObject & { readonly name: string };

function listed(broker: Part, setting: 'topics' | 'queues'): readonly Listed[] {
  return itemsOf(settingOf(broker, setting)).filter((item): item is Listed => isObject(item) && 'name' in item);
}

function itemsOf(list: Json | undefined): readonly Json[] {
  return Array.isArray(list) ? list : [];
}

/** The topic of an arrow that names none: the broker's first listed topic, or else one with the broker's name. */
function usualTopic(broker: Part): string {
  return listed(broker, 'topics')[0]?.name ?? broker.name;
}

export function topicOf(broker: Part, arrow: string): string {
  return endOf(arrow).topic ?? usualTopic(broker);
}

export function publishedBy(broker: Part, { publishes }: Part): readonly string[] {
  return arrowsTo(broker, publishes).map((text) => topicOf(broker, text));
}

/** The topics, filters or queues that a part consumes. Default: the usual topic, the group's own queue, or `#`. */
export function consumedBy(broker: Part, part: Part): readonly string[] {
  const usual = broker.is === 'kafka' ? usualTopic(broker) : broker.is === 'rabbitmq' ? groupOf(part) : '#';
  return arrowsTo(broker, part.consumes).map((text) => endOf(text).topic ?? usual);
}

/** A consumer's `deadLetter` as an arrow to its own broker, if some part consumes from there. */
export function deadLetterArrows(parts: readonly Part[], part: Part): readonly string[] {
  const broker = brokerOf(parts, part);
  const { deadLetter } = part.settings;
  if (!broker || typeof deadLetter !== 'string') return [];
  const arrow = deadLetter.startsWith(`${broker.name}/`) ? deadLetter : `${broker.name}/${deadLetter}`;
  return parts.some(({ consumes }) => consumes?.includes(arrow)) ? [arrow] : [];
}

export function usesRaft(part: Part): boolean {
  if (part.is !== 'rabbitmq') return part.is === 'kafka' || part.is === 'raft';
  const hasQuorum =
    settingOf(part, 'default_queue_type') === 'quorum' || listed(part, 'queues').some(({ type }) => type === 'quorum');
  return numberOf(part, 'brokers') > 1 || hasQuorum;
}

/**
 * The workers that an instance can keep busy. A consumer keeps the order of a partition and of an MQTT subscription, so
 * it works on one message of each at a time; RabbitMQ sends no more than the prefetch.
 */
export function slotsOf(parts: readonly Part[], part: Part): number {
  const workers = numberOf(part, 'workers');
  const broker = brokerOf(parts, part);
  const isCalled = callersOf(parts, part).length > 0;
  if (!broker || !part.consumes?.length || isCalled) return workers;
  if (broker.is === 'mqtt') return 1;
  if (broker.is === 'rabbitmq') return Math.min(workers, numberOf(broker, 'prefetch') || Infinity);
  const members = parts
    .filter((other) => brokerOf(parts, other) === broker && groupOf(other) === groupOf(part))
    .reduce((sum, other) => sum + countFewest(other), 0);
  const partitions = (topic: string): number =>
    Number(
      listed(broker, 'topics').find(({ name }) => name === topic)?.['partitions'] ?? numberOf(broker, 'partitions'),
    );
  const assigned = consumedBy(broker, part).reduce((sum, topic) => sum + Math.ceil(partitions(topic) / members), 0);
  return Math.min(workers, assigned);
}

function countFewest(part: Part): number {
  const { autoscaling } = part.settings;
  return isObject(autoscaling) ? Number(autoscaling['min']) : numberOf(part, 'count');
}

/** A broker's settings: `common` to all its processes, and those that each part's client adds. */
type Setup = {
  readonly common: JsonObject;
  readonly ofClient: (part: Part) => JsonObject;
  readonly below: readonly ProcessSpec[];
};

function kafkaSetup(broker: Part, clients: readonly Part[]): Setup {
  const brokers = instancesOf(broker);
  const named = new Set(clients.flatMap((part) => [...publishedBy(broker, part), ...consumedBy(broker, part)]));
  const own = listed(broker, 'topics');
  const topics = [
    ...own,
    ...[...named].filter((topic) => own.every(({ name }) => name !== topic)).map((name) => ({ name })),
  ];
  /** A default is capped at the cluster's size. An explicit value is kept, so that Kafka refuses it if too large. */
  const atMost = (name: string, most: number): number =>
    Number(broker.settings[name] ?? Math.min(most, numberOf(broker, name)));
  const replicas = atMost('default.replication.factor', brokers.length);
  return {
    common: {
      ...settingsFor(broker, kafkaSettings),
      brokers,
      topics,
      topic: topics[0]?.name ?? broker.name,
      'num.partitions': numberOf(broker, 'partitions'),
      'default.replication.factor': replicas,
      'min.insync.replicas': atMost('min.insync.replicas', Math.max(1, replicas - 1)),
      'offsets.topic.replication.factor': atMost('offsets.topic.replication.factor', brokers.length),
    },
    ofClient: (part) => ({
      topic: publishedBy(broker, part)[0] ?? consumedBy(broker, part)[0]!,
      subscribe: consumedBy(broker, part),
      ...(consumedBy(broker, part).length > 0 && { 'group.id': groupOf(part) }),
    }),
    below: [controllersOn(brokers)],
  };
}

/** One topic exchange with the broker's name. */
function rabbitmqSetup(broker: Part, clients: readonly Part[]): Setup {
  const brokers = instancesOf(broker);
  const queues = new Map(listed(broker, 'queues').map((queue) => [queue.name, queue]));
  for (const part of clients) {
    const [name] = consumedBy(broker, part);
    const takesAll = part.consumes?.length === 1 && endOf(part.consumes[0]!).topic === null;
    if (name !== undefined && !queues.has(name)) queues.set(name, { name, bindings: [takesAll ? '#' : name] });
  }
  const definitions = {
    exchanges: [{ name: broker.name, type: 'topic', durable: true, arguments: {} }],
    queues: [...queues.values()].map(({ name, type }) => ({
      name,
      durable: true,
      arguments: type ? { 'x-queue-type': type } : {},
    })),
    bindings: [...queues.values()].flatMap(({ name, bindings = [name] }) =>
      itemsOf(bindings).map((key) => ({
        source: broker.name,
        destination: name,
        destination_type: 'queue',
        routing_key: key,
        arguments: {},
      })),
    ),
  };
  return {
    common: { ...settingsFor(broker, rabbitmqSettings), brokers, definitions, exchange: broker.name },
    ofClient: (part) => ({
      messageKeys: publishedBy(broker, part),
      ...(part.consumes?.length && { consume: consumedBy(broker, part), concurrency: numberOf(part, 'workers') }),
    }),
    below: usesRaft(broker) ? [quorumRaftOn(brokers)] : [],
  };
}

/** The instances of a group share one subscription. */
function mqttSetup(broker: Part, clients: readonly Part[]): Setup {
  const subscriptionOf = (part: Part): string => {
    const members = clients
      .filter((other) => other.consumes?.length && groupOf(other) === groupOf(part))
      .flatMap(instancesOf);
    return `${members.length > 1 ? `$share/${groupOf(part)}/` : ''}${consumedBy(broker, part)[0]!}`;
  };
  const subscriptions = clients.flatMap((part) =>
    part.consumes?.length ? instancesOf(part).map(() => subscriptionOf(part)) : [],
  );
  return {
    common: {
      ...settingsFor(broker, mqttSettings),
      broker: broker.name,
      subscriptionQos: numberOf(broker, 'qos'),
      ...(subscriptions.length > 0 && { subscriptions }),
    },
    ofClient: (part) => ({ messageKeys: publishedBy(broker, part) }),
    below: [],
  };
}

export function brokerProcesses(parts: readonly Part[], broker: Part): readonly ProcessSpec[] {
  const clients = parts
    .map((part) => ({
      ...part,
      publishes: arrowsTo(broker, [...(part.publishes ?? []), ...deadLetterArrows(parts, part)]),
      consumes: arrowsTo(broker, part.consumes),
    }))
    .filter(({ publishes, consumes }) => publishes.length + consumes.length > 0);
  const producers = clients.filter(({ publishes }) => publishes.length > 0);
  const consumers = clients.filter(({ consumes }) => consumes.length > 0);
  const setUp = broker.is === 'kafka' ? kafkaSetup : broker.is === 'rabbitmq' ? rabbitmqSetup : mqttSetup;
  const { common, ofClient, below } = setUp(broker, clients);
  const config = {
    ...common,
    producers: producers.flatMap(instancesOf),
    consumers: consumers.flatMap(instancesOf),
    application: 'service',
    handling: [0],
  };
  return [
    ...below,
    { protocol: broker.is, nodes: instancesOf(broker), config },
    ...clients.map((part) => ({
      protocol: broker.is,
      nodes: instancesOf(part),
      config: {
        ...config,
        ...ofClient(part),
        ...(['waitForPublish', 'outbox'].some((name) => part.settings[name] === true) && { reportsPublishes: true }),
      },
    })),
  ];
}
