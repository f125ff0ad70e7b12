import type { linkSettings } from '../../../core/model/parameter.ts';
import type { ProcessSpec, Scenario } from '../../../core/model/scenario.ts';
import type { LinkDirection, LinkSpec, NodeId, NodeSpec, Topology } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import {
  builderOf,
  linkParameters,
  onAllNodes,
  parametersFor,
  type ProtocolDraft,
} from '../../shared/scenarios/builder.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { callsSettings } from '../calls/settings.ts';
import { dnsSettings } from '../dns/settings.ts';
import { grpcSettings } from '../grpc/settings.ts';
import { httpSettings } from '../http/settings.ts';
import { patternsSettings } from '../patterns/settings.ts';
import { storeAndForwardSettings } from '../store-and-forward/settings.ts';
import { tcpSettings } from '../tcp/settings.ts';
import { tlsSettings } from '../tls/settings.ts';

export const messageScenario = builderOf('message', {
  calls: callsSettings,
  dns: dnsSettings,
  grpc: grpcSettings,
  http: httpSettings,
  patterns: patternsSettings,
  'store-and-forward': storeAndForwardSettings,
  tcp: tcpSettings,
  tls: tlsSettings,
});

export function clientAndServer(direction: Partial<LinkDirection>): Topology {
  return { nodes: placed(['C', 0, 0], ['S', 1, 0]), links: [link('C', 'S', direction)] };
}

type Draft = ProtocolDraft<typeof patternsSettings> & {
  readonly nodes: readonly NodeSpec[];
  readonly links: readonly LinkSpec[];
  /** The link settings that can be chosen; all links share them. */
  readonly quantities?: readonly (keyof typeof linkSettings)[];
};

/** A scenario in which programs send each other messages, with what most of them share. */
export function patternsScenario({ nodes, links, config, parameters, quantities = [], ...rest }: Draft): Scenario {
  return messageScenario({
    topology: { nodes, links },
    processes: [onAllNodes('patterns', config)],
    parameters: [...parametersFor('patterns', parameters), ...linkParameters(quantities, links[0]!.directions[0])],
    opening: { time: 0, speed: 0.01 },
    ...rest,
  });
}

/** One of several groups of programs in a run, each with its own settings and figures. */
export function patternsCluster(
  cluster: string,
  senders: readonly NodeId[],
  receivers: readonly NodeId[],
  config: JsonObject,
  broker: readonly NodeId[] = [],
): ProcessSpec {
  const nodes = [...senders, ...broker, ...receivers];
  return { protocol: 'patterns', nodes, cluster, config: { senders, receivers, broker, ...config } };
}
