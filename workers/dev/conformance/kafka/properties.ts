/** A scenario's settings as Kafka's own. They have the same names, and Kafka ignores those that it does not know. */
import type { Scenario } from '../../../core/model/scenario.ts';
import { defaultsOf } from '../../../core/model/setting.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { expanded } from '../../../protocols/brokers/kafka/clients/client.ts';
import { isIdempotent } from '../../../protocols/brokers/kafka/clients/producer-state.ts';
import { kafkaSettings } from '../../../protocols/brokers/kafka/settings.ts';
import type { Config } from '../../../protocols/brokers/kafka/state.ts';
import { declaredTopics, OFFSETS, topicSetting, TRANSACTIONS } from '../../../protocols/brokers/kafka/topics.ts';
import { addressOf } from '../lab.ts';

export const BROKER_PORT = 9092;
const CONTROLLER_PORT = 9093;

/** Without a node: the settings of the brokers. */
export function configAt({ processes }: Scenario, node?: string): Config {
  const isThere = ({ nodes }: (typeof processes)[number]) => !node || nodes === 'all' || nodes.includes(node);
  return {
    ...defaultsOf(kafkaSettings),
    ...processes.find((each) => each.protocol === 'kafka' && isThere(each))?.config,
  };
}

/** The nodes in the order of their namespaces. A server's place is its `node.id`. */
export function nodesOf({ brokers, controllers, producers, consumers }: Config): string[] {
  return [...brokers, ...controllers, ...producers, ...consumers];
}

export const votersOf = ({ brokers, controllers }: Config) => (controllers.length > 0 ? controllers : brokers);

export const bootstrapOf = ({ brokers }: Config): string =>
  brokers.map((_broker, place) => `${addressOf(place)}:${BROKER_PORT}`).join();

/** Defaults are left to Kafka, so that a wrong default in the model shows. */
function changedIn(config: Config): Record<string, string> {
  const defaults: JsonObject = defaultsOf(kafkaSettings);
  const changed = Object.entries(config).filter(([name, value]) => value !== defaults[name]);
  return Object.fromEntries(
    changed.flatMap(([name, value]) => (typeof value === 'object' ? [] : [[name, `${value}`]])),
  );
}

/** @param voters the places of the controllers */
export function serverProperties(config: Config, place: number, voters: readonly number[]): string {
  const roles = [
    ...(place < config.brokers.length ? [['broker', `PLAINTEXT://${addressOf(place)}:${BROKER_PORT}`]] : []),
    ...(voters.includes(place) ? [['controller', `CONTROLLER://${addressOf(place)}:${CONTROLLER_PORT}`]] : []),
  ];
  const properties = {
    ...changedIn(config),
    'node.id': place,
    'process.roles': roles.map(([role]) => role).join(),
    listeners: roles.map(([, listener]) => listener).join(),
    'controller.listener.names': 'CONTROLLER',
    'controller.quorum.voters': voters.map((voter) => `${voter}@${addressOf(voter)}:${CONTROLLER_PORT}`).join(),
    'transaction.state.log.num.partitions': config['offsets.topic.num.partitions'],
    // Only a topic may have segments under 1 MiB.
    'log.segment.bytes': kafkaSettings['log.segment.bytes'].default,
    'log.cleaner.dedupe.buffer.size': 2_000_000,
    'num.network.threads': 1,
    'num.io.threads': 2,
  };
  return Object.entries(properties)
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');
}

/** For Topics.java. As in the model, the brokers take the partitions in turn. @param ids those of the brokers */
export function topicsOf(config: Config, ids: readonly number[]): JsonObject[] {
  const placed = (partitions: number, copies: number) => {
    const replicasOf = (partition: number) =>
      ids.slice(0, copies).map((_id, at) => ids[(partition + at) % ids.length]!);
    return Object.fromEntries(Array.from({ length: partitions }, (_item, at) => [at, replicasOf(at)]));
  };
  const names = [...declaredTopics(config), OFFSETS, ...(config['transactional.id'] ? [TRANSACTIONS] : [])];
  const topics = names.map((name) => ({
    name,
    replicas: placed(topicSetting(config, name, 'partitions'), topicSetting(config, name, 'replication.factor')),
    settings: {
      'cleanup.policy': topicSetting(config, name, 'cleanup.policy'),
      'min.insync.replicas': `${topicSetting(config, name, 'min.insync.replicas')}`,
      ...(!name.startsWith('__') && { 'segment.bytes': `${topicSetting(config, name, 'segment.bytes')}` }),
    },
  }));
  return [...topics, { name: 'warm-up', replicas: placed(ids.length, 1), settings: { 'min.insync.replicas': '1' } }];
}

const assignors = {
  range: 'Range',
  roundrobin: 'RoundRobin',
  sticky: 'Sticky',
  'cooperative-sticky': 'CooperativeSticky',
};

/** For Client.java. */
export function jobOf(config: Config, node: string): JsonObject {
  const settings: Record<string, string> = {
    ...Object.fromEntries(Object.entries(changedIn(config)).map(([name, value]) => [name, expanded(value, node)])),
    'bootstrap.servers': bootstrapOf(config),
    'client.id': node,
    'group.id': config['group.id'],
    'enable.idempotence': `${isIdempotent(config)}`,
    'enable.auto.commit': `${config['enable.auto.commit']}`,
  };
  const produces = config.producers.includes(node);
  if (produces || config.output === '') delete settings['transactional.id'];
  if (settings['transactional.id']) settings['enable.auto.commit'] = 'false';
  const assignor = assignors[config['partition.assignment.strategy']];
  if (assignor !== 'Range') {
    settings['partition.assignment.strategy'] = `org.apache.kafka.clients.consumer.${assignor}Assignor`;
  }
  const handling = config.handling[config.consumers.indexOf(node)] ?? config.handling.at(-1) ?? 0;
  return {
    settings,
    produces,
    topic: config.topic,
    output: config.output,
    keys: config.messageKeys,
    messages: config.messages,
    bytes: config.messageBytes,
    fromMs: config.publishFrom / MILLISECOND,
    gapMs: 1000 / config.publishRate,
    handlingMs: handling / MILLISECOND,
  };
}
