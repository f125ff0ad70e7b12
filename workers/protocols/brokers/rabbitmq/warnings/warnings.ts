/** Warnings about a RabbitMQ scenario. This file checks the processes and the brokers' settings. */
import type { ProtocolWarning } from '../../../../core/model/protocol.ts';
import type { ProcessSpec, Scenario } from '../../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { configsOf } from '../../../shared/scenarios/configs.ts';
import { definitionsOf, type Definitions } from '../definitions/definitions.ts';
import { rabbitmqSettings } from '../settings.ts';
import type { Request } from '../state.ts';
import { findingsInFile } from './file.ts';
import { findingIf, noEffectIf, warningsFrom, type Finding } from './finding.ts';
import { findingsInPrograms, type Program } from './programs.ts';

const PROTOCOL = 'rabbitmq';

function specOn({ processes }: Scenario, node: NodeId, name: string): ProcessSpec | undefined {
  return processes.find(({ protocol, nodes }) => protocol === name && (nodes === 'all' || nodes.includes(node)));
}

function requestsAt({ workload, interventions }: Scenario, node: NodeId): readonly Request[] {
  const all = [...workload, ...interventions.flatMap(({ do: action }) => (action.kind === 'request' ? [action] : []))];
  return all
    .filter((asked) => asked.node === node && asked.process === PROTOCOL)
    .map(({ request }) => request as Request);
}

function ofProcess(scenario: Scenario, { node, config, requests }: Program): readonly Finding[] {
  const carries = specOn(scenario, node, 'tcp')?.config['carries'];
  const { brokers, producers, consumers } = config;
  const hasWork = producers.includes(node) || consumers.includes(node) || requests.length > 0;
  return [
    ...findingIf(!Array.isArray(carries) || !carries.includes(PROTOCOL), 'no-tcp', 'tcp', node),
    ...findingIf(brokers.includes(node) && hasWork, 'broker-as-program', 'brokers', node),
    ...[...brokers, ...producers, ...consumers].flatMap((named) =>
      findingIf(!specOn(scenario, named, PROTOCOL), 'not-running', PROTOCOL, named),
    ),
  ];
}

function ofBroker(scenario: Scenario, { node, config }: Program, { queues }: Definitions): readonly Finding[] {
  const hasQuorum = queues.some(({ quorum }) => quorum);
  const hasRaft = specOn(scenario, node, 'raft')?.config['stateMachine'] === PROTOCOL;
  const { consumer_timeout: timeout, 'delivery-limit': limit } = config;
  return [
    ...findingIf(hasQuorum && config.brokers.length > 1 && !hasRaft, 'no-raft', 'raft', node),
    ...findingIf(timeout > 0 && timeout < 60 * SECOND, 'consumer-timeout', String(timeout / MILLISECOND), node),
    ...noEffectIf(limit !== 0 && !hasQuorum, 'delivery-limit', 'x-queue-type: classic', node),
    ...findingIf(limit < 0 && config.version === '3.13', 'refused', `delivery-limit: ${limit}`, node),
  ];
}

export function rabbitmqWarnings(scenario: Scenario): readonly ProtocolWarning[] {
  const configs = [...configsOf(scenario, PROTOCOL, rabbitmqSettings)];
  const processes = configs.map(([node, config]): Program => ({ node, config, requests: requestsAt(scenario, node) }));
  const brokers = processes.filter(({ node, config }) => config.brokers.includes(node));
  const programs = processes.filter((process) => !brokers.includes(process));
  const homeless = programs.filter(
    ({ config }) => brokers.length === 0 || config.brokers.length + config.addresses.length === 0,
  );
  const broker = brokers[0]?.config;
  const findings = [
    ...homeless.flatMap(({ node }) => findingIf(true, 'no-broker', 'brokers', node)),
    ...processes.flatMap((process) => ofProcess(scenario, process)),
  ];
  if (!broker) return warningsFrom(findings);
  const definitions = definitionsOf(broker);
  return warningsFrom([
    ...findings,
    ...brokers.flatMap((process) => ofBroker(scenario, process, definitions)),
    ...findingsInFile(broker, definitions),
    ...findingsInPrograms(programs, { broker, definitions }),
  ]);
}
