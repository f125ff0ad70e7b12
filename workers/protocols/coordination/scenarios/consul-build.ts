/** The builder of the Consul scenarios: three servers, the readers that look the service up, and its instances. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { campaignAt, raftOn, raftSettings } from '../../consensus/public.ts';
import { onAllNodes, parametersFor, scenarioOf, type ProtocolDraft } from '../../shared/scenarios/builder.ts';
import { linksAround, meshOf, meshed } from '../../shared/scenarios/topology.ts';
import { consulSettings } from '../consul/settings.ts';
import { gossipSettings } from '../gossip/settings.ts';

type Draft = ProtocolDraft<typeof consulSettings> & {
  readonly servers?: readonly NodeId[];
  readonly readers: readonly NodeId[];
  readonly instances: readonly NodeId[];
  readonly gossip?: JsonObject;
};

export const threeServers = ['S1', 'S2', 'S3'] as const;
const network = { latency: 5 * MILLISECOND, jitter: 2 * MILLISECOND };

/** Consul's Raft timing: an election after a second without a leader, and a leader that is cut off steps down. */
const timing = {
  electionTimeoutMin: SECOND,
  electionTimeoutMax: 2 * SECOND,
  heartbeatInterval: 100 * MILLISECOND,
  checkQuorum: true,
  preVote: true,
};

export function registryScenario({
  servers = threeServers,
  readers,
  instances,
  config = {},
  gossip = {},
  parameters,
  workload = [],
  ...rest
}: Draft): Scenario {
  const nodes = [...readers, ...servers, ...instances];
  return scenarioOf(
    {
      family: 'coordination',
      topology: meshed(nodes, network),
      processes: [
        onAllNodes('gossip', { above: 'consul', ...gossip }),
        raftOn(servers, { ...timing, stateMachine: 'consul' }),
        onAllNodes('consul', { servers, readers, ...config }),
      ],
      parameters: parametersFor('consul', parameters),
      workload: [campaignAt(10 * MILLISECOND, 'S1'), ...workload],
      ...rest,
    },
    { gossip: gossipSettings, raft: raftSettings, consul: consulSettings },
  );
}

/** The cuts that partition the nodes `inside` from the others. */
export function cutsAround(nodes: readonly NodeId[], inside: readonly NodeId[]): readonly { readonly link: string }[] {
  return linksAround(inside, meshOf(nodes)).map((link) => ({ link }));
}
