/** A scenario as input for the warnings: the nodes of each role, with their settings. */
import type { NoteArgs } from '../../../../core/model/event.ts';
import type { ProtocolWarning } from '../../../../core/model/protocol.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import { defaultsOf } from '../../../../core/model/setting.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { kafkaSettings } from '../settings.ts';
import type { Config } from '../state.ts';

/** `given`: the explicit settings. Kafka treats some defaults differently from the same value set explicitly. */
export type Program = { readonly id: NodeId; readonly config: Config; readonly given: JsonObject };

export type Deployment = {
  readonly all: readonly Program[];
  /** Brokers and dedicated controllers. */
  readonly servers: readonly Program[];
  readonly consumers: readonly Program[];
  /** Programs that write, once for each topic that they write to. */
  readonly writers: readonly (Program & { readonly topic: string })[];
};

/** The nodes that run a protocol, each with what the scenario sets for it. */
export function processesOf({ processes, topology }: Scenario, protocol: string): readonly Omit<Program, 'config'>[] {
  return processes
    .filter((spec) => spec.protocol === protocol)
    .flatMap(({ nodes, config }) =>
      (nodes === 'all' ? topology.nodes.map(({ id }) => id) : nodes).map((id) => ({ id, given: config })),
    );
}

export function deploymentOf(scenario: Scenario): Deployment {
  const defaults = defaultsOf(kafkaSettings);
  const all = processesOf(scenario, 'kafka').map((each): Program => ({
    ...each,
    config: { ...defaults, ...each.given },
  }));
  const servers = all.filter(({ id, config }) => config.brokers.includes(id) || config.controllers.includes(id));
  const clients = all.filter((program) => !servers.includes(program));
  const consumers = clients.filter(({ id, config }) => config.consumers.includes(id));
  const producers = clients.filter(({ id, config }) => config.producers.includes(id));
  const writers = [
    ...producers.map((each) => ({ ...each, topic: each.config.topic })),
    ...consumers.filter(({ config }) => config.output !== '').map((each) => ({ ...each, topic: each.config.output })),
  ];
  return { all, servers, consumers, writers };
}

/** The warning `kafka-CODE` if the condition holds. */
export function warnIf(condition: boolean, code: string, args: NoteArgs = {}): readonly ProtocolWarning[] {
  return condition ? [{ key: `warning.kafka-${code}`, args }] : [];
}
