/** Warnings about set-ups that prevent something, and about settings that have no effect on their node. */
import type { ProtocolWarning } from '../../../../core/model/protocol.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import type { Settings } from '../../../../core/model/setting.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { Json, JsonObject } from '../../../../core/util/json.ts';
import { expanded, HOSTNAME, topicsOf } from '../clients/client.ts';
import { isTransactional } from '../clients/producer-state.ts';
import { kafkaSettings } from '../settings.ts';
import { declaredTopics, subscriptionOf } from '../topics.ts';
import { deploymentOf, processesOf, warnIf, type Deployment, type Program } from './deployment.ts';
import { refusedSettings } from './refused.ts';
import type { Config } from '../state.ts';

type Warnings = readonly ProtocolWarning[];

function warnOf(nodes: readonly NodeId[], code: string): Warnings {
  return warnIf(nodes.length > 0, code, { nodes: [...new Set(nodes)] });
}

function nodesIn(list: Json | undefined): readonly NodeId[] {
  return Array.isArray(list) ? list.map(String) : [];
}

/** Every server reads the metadata log, and every voter may become the active controller. */
function ofQuorum(scenario: Scenario, { servers }: Deployment, { controllers }: Config): Warnings {
  const rafts = processesOf(scenario, 'raft').filter(({ given }) => given['stateMachine'] === 'kafka');
  const [first] = rafts;
  if (!first) return warnIf(true, 'no-raft');
  const running = rafts.map(({ id }) => id);
  const learners = nodesIn(first.given['learners']);
  const listed = nodesIn(first.given['voters']);
  const voters = listed.length > 0 ? listed : running.filter((node) => !learners.includes(node));
  const ids = servers.map(({ id }) => id);
  const isMember = (node: NodeId): boolean => running.includes(node) && [...voters, ...learners].includes(node);
  return [
    ...warnOf(
      ids.filter((node) => !isMember(node)),
      'outside-raft',
    ),
    ...warnOf(
      voters.filter((node) => !ids.includes(node)),
      'voter-no-controller',
    ),
    ...warnOf(
      controllers.filter((node) => isMember(node) && !voters.includes(node)),
      'controller-no-voter',
    ),
  ];
}

function ofRoles({ all, servers, consumers, writers }: Deployment): Warnings {
  const busy = [...servers, ...consumers, ...writers].map(({ id }) => id);
  const named = all.flatMap(({ config }) => [
    ...config.brokers,
    ...config.controllers,
    ...config.producers,
    ...config.consumers,
  ]);
  const both = servers.filter(({ id, config }) => config.producers.includes(id) || config.consumers.includes(id));
  const lost = [...writers, ...consumers].filter(({ config }) => config.brokers.length === 0);
  return [
    ...warnOf(
      named.filter((node) => !busy.includes(node)),
      'not-running',
    ),
    ...warnOf(
      both.map(({ id }) => id),
      'broker-and-client',
    ),
    ...warnOf(
      lost.map(({ id }) => id),
      'no-bootstrap',
    ),
  ];
}

function ofTopics({ consumers, writers }: Deployment, broker: Config): Warnings {
  const read = consumers.flatMap(({ config }) => subscriptionOf(config));
  const written = writers.map(({ topic }) => topic);
  // Kafka's settings do not name the topics that an application writes.
  const isKnown = writers.every(({ config }) => config.application === '');
  const absent = [...writers, ...consumers]
    .flatMap(topicsOf)
    .filter((topic) => !declaredTopics(broker).includes(topic));
  const loops = consumers.filter(({ config }) => subscriptionOf(config).includes(config.output));
  return [
    ...written.flatMap((topic) => warnIf(!read.includes(topic), 'unread-topic', { topic })),
    ...read.flatMap((topic) => warnIf(isKnown && !written.includes(topic), 'unwritten-topic', { topic })),
    ...absent.flatMap((topic) => warnIf(!broker['auto.create.topics.enable'], 'unknown-topic', { topic })),
    ...warnOf(
      loops.map(({ id }) => id),
      'reads-own-output',
    ),
  ];
}

/** Programs with the same id fence each other. */
function sharing(programs: readonly Program[], name: 'group.instance.id' | 'transactional.id'): Warnings {
  const idOf = ({ id, config }: Program): string => expanded(config[name], id);
  return programs.flatMap((program) => {
    const value = idOf(program);
    const nodes = programs.filter((other) => idOf(other) === value).map(({ id }) => id);
    return warnIf(value !== '' && nodes.length > 1, 'shared-id', { nodes, name, value, placeholder: HOSTNAME });
  });
}

function ofGroups({ consumers }: Deployment): Warnings {
  return [...new Set(consumers.map(({ config }) => config['group.id']))].flatMap((group) => {
    const members = consumers.filter(({ config }) => config['group.id'] === group);
    const differ = (name: keyof Config): boolean => new Set(members.map(({ config }) => config[name])).size > 1;
    return [
      ...warnIf(group === '', 'no-group'),
      ...sharing(members, 'group.instance.id'),
      ...warnIf(differ('group.protocol'), 'mixed-protocols', { group }),
      ...warnIf(!differ('group.protocol') && differ('partition.assignment.strategy'), 'mixed-strategies', { group }),
    ];
  });
}

function ofTransactions({ all, consumers }: Deployment): Warnings {
  const transactional = consumers.filter(isTransactional);
  const isUnused = transactional.length === 0 && all.some(({ config }) => config['transactional.id'] !== '');
  return [...warnIf(isUnused, 'unused-transactional-id'), ...sharing(transactional, 'transactional.id')];
}

function valueOf(config: JsonObject, name: string): string {
  return JSON.stringify(config[name]);
}

/** A setting that is only on nodes that do not use it, such as a broker's setting on a producer. */
function ofPlaces({ all, servers, consumers, writers }: Deployment): Warnings {
  const users = new Map<string | undefined, readonly Program[]>([
    ['broker', servers],
    ['producer', writers],
    ['consumer', consumers],
  ]);
  const settings: Settings = kafkaSettings;
  return all.flatMap(({ given }) =>
    Object.keys(given)
      .sort()
      .flatMap((name) => {
        const role = name === 'topics' ? 'broker' : settings[name]?.group;
        const programs = name === 'request.timeout.ms' ? all : (users.get(role) ?? []);
        const isUsed = programs.some(({ config }) => valueOf(config, name) === valueOf(given, name));
        const isDefault = valueOf(given, name) === JSON.stringify(settings[name]?.default);
        return warnIf(programs.length > 0 && !isUsed && !isDefault, `not-on-${role}`, { name });
      }),
  );
}

/** The settings from which each server derives the topics that the cluster begins with. */
const clusterSettings = [
  'brokers',
  'controllers',
  'topics',
  'num.partitions',
  'default.replication.factor',
  'offsets.topic.num.partitions',
  'offsets.topic.replication.factor',
];

function ofServers({ servers }: Deployment, broker: Config): Warnings {
  return clusterSettings.flatMap((name) =>
    warnIf(
      servers.some(({ config }) => valueOf(config, name) !== valueOf(broker, name)),
      'servers-differ',
      { name },
    ),
  );
}

export function kafkaWarnings(scenario: Scenario): Warnings {
  const deployment = deploymentOf(scenario);
  const broker = deployment.servers.find(({ id, config }) => config.brokers.includes(id))?.config;
  if (!broker) return warnIf(true, 'no-broker');
  const warnings = [
    ...ofQuorum(scenario, deployment, broker),
    ...ofRoles(deployment),
    ...ofServers(deployment, broker),
    ...refusedSettings(deployment, broker),
    ...ofTopics(deployment, broker),
    ...ofGroups(deployment),
    ...ofTransactions(deployment),
    ...ofPlaces(deployment),
  ];
  // Nodes that share their settings would each give the same warning.
  return [...new Map(warnings.map((warning) => [JSON.stringify(warning), warning])).values()];
}
