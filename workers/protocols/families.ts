/** The families of algorithms, in the order of the gallery. A new family is its folder and its entry here. */
import type { Exercise } from './algorithms/own/builtin.ts';
import type { ProtocolDefinition } from './algorithms/own/interface.ts';
import type { FamilyLoader } from './catalog.ts';

/** An algorithm that is written with the public interface. */
async function example<State, Message, Request>(
  loading: Promise<{ readonly default: ProtocolDefinition<State, Message, Request>; readonly exercise?: Exercise }>,
  behaviour?: number,
) {
  const [{ builtinOf }, module] = await Promise.all([import('./algorithms/own/builtin.ts'), loading]);
  return builtinOf(module, behaviour, module.exercise);
}

export const familyLoaders: readonly FamilyLoader[] = [
  {
    id: 'routing',
    scenarios: () => import('./routing/scenarios.ts'),
    keySteps: () => import('./routing/key-steps.ts'),
    first: { id: 'routing-abilene', load: async () => (await import('./routing/scenarios/abilene.ts')).abilene },
    protocols: {
      'link-state': async () => (await import('./routing/link-state/definition.ts')).linkStateDefinition,
      dijkstra: async () => (await import('./routing/dijkstra/definition.ts')).dijkstraDefinition,
      'distance-vector': async () => (await import('./routing/distance-vector/definition.ts')).distanceVectorDefinition,
      'path-vector': async () => (await import('./routing/path-vector/definition.ts')).pathVectorDefinition,
      probe: async () => (await import('./routing/probe/definition.ts')).probeDefinition,
    },
  },
  {
    id: 'balance',
    scenarios: () => import('./balancing/scenarios.ts'),
    keySteps: () => import('./balancing/key-steps.ts'),
    protocols: {
      balance: async () => (await import('./balancing/balance/definition.ts')).balanceDefinition,
    },
  },
  {
    id: 'raft',
    scenarios: () => import('./consensus/scenarios.ts'),
    keySteps: () => import('./consensus/key-steps.ts'),
    protocols: {
      raft: async () => (await import('./consensus/raft/definition.ts')).raftDefinition,
      kv: async () => (await import('./consensus/kv/definition.ts')).kvDefinition,
    },
  },
  {
    id: 'paxos',
    scenarios: () => import('./paxos/scenarios.ts'),
    keySteps: () => import('./paxos/key-steps.ts'),
    protocols: {
      paxos: async () => (await import('./paxos/paxos/definition.ts')).paxosDefinition,
      'multi-paxos': async () => (await import('./paxos/multi-paxos/definition.ts')).multiPaxosDefinition,
      viewstamped: async () => (await import('./paxos/viewstamped/definition.ts')).viewstampedDefinition,
    },
  },
  {
    id: 'message',
    scenarios: () => import('./messaging/scenarios.ts'),
    keySteps: () => import('./messaging/key-steps.ts'),
    protocols: {
      patterns: async () => (await import('./messaging/patterns/definition.ts')).patternsDefinition,
      tcp: async () => (await import('./messaging/tcp/definition.ts')).tcpDefinition,
      tls: async () => (await import('./messaging/tls/definition.ts')).tlsDefinition,
      'store-and-forward': async () =>
        (await import('./messaging/store-and-forward/definition.ts')).storeAndForwardDefinition,
      udp: async () => (await import('./messaging/udp/definition.ts')).udpDefinition,
      http: async () => (await import('./messaging/http/definition.ts')).httpDefinition,
      calls: async () => (await import('./messaging/calls/definition.ts')).callsDefinition,
      grpc: async () => (await import('./messaging/grpc/definition.ts')).grpcDefinition,
      quic: async () => (await import('./messaging/quic/definition.ts')).quicDefinition,
      capture: async () => (await import('./messaging/capture/definition.ts')).captureDefinition,
      dns: async () => (await import('./messaging/dns/definition.ts')).dnsDefinition,
    },
  },
  {
    id: 'broker',
    scenarios: () => import('./brokers/scenarios.ts'),
    keySteps: () => import('./brokers/key-steps.ts'),
    first: { id: 'broker-same-job', load: async () => (await import('./brokers/scenarios/same-job.ts')).sameJob },
    protocols: {
      rabbitmq: async () => (await import('./brokers/rabbitmq/definition.ts')).rabbitmqDefinition,
      kafka: async () => (await import('./brokers/kafka/definition.ts')).kafkaDefinition,
      mqtt: async () => (await import('./brokers/mqtt/definition.ts')).mqttDefinition,
      zeromq: async () => (await import('./brokers/zeromq/definition.ts')).zeromqDefinition,
    },
  },
  {
    id: 'commit',
    scenarios: () => import('./commit/scenarios.ts'),
    keySteps: () => import('./commit/key-steps.ts'),
    protocols: {
      commit: async () => (await import('./commit/commit/definition.ts')).commitDefinition,
    },
  },
  {
    id: 'coordination',
    scenarios: () => import('./coordination/scenarios.ts'),
    keySteps: () => import('./coordination/key-steps.ts'),
    protocols: {
      gossip: async () => (await import('./coordination/gossip/definition.ts')).gossipDefinition,
      consul: async () => (await import('./coordination/consul/definition.ts')).consulDefinition,
      zookeeper: async () => (await import('./coordination/zookeeper/definition.ts')).zookeeperDefinition,
    },
  },
  {
    id: 'application',
    scenarios: () => import('./applications/scenarios.ts'),
    keySteps: () => import('./applications/key-steps.ts'),
    protocols: {
      replication: async () => (await import('./applications/replication/definition.ts')).replicationDefinition,
      'multi-primary': async () => (await import('./applications/multi-primary/definition.ts')).multiPrimaryDefinition,
      bittorrent: async () => (await import('./applications/bittorrent/definition.ts')).bittorrentDefinition,
      fleet: async () => (await import('./applications/fleet/definition.ts')).fleetDefinition,
    },
  },
  {
    id: 'system',
    scenarios: () => import('./systems/scenarios.ts'),
    keySteps: () => import('./systems/key-steps.ts'),
    first: { id: 'system-checkout', load: async () => (await import('./systems/scenarios/checkout.ts')).checkout },
    protocols: {
      service: async () => (await import('./systems/service/definition.ts')).serviceDefinition,
    },
  },
  {
    id: 'algorithm',
    scenarios: () => import('./algorithms/scenarios.ts'),
    keySteps: () => import('./algorithms/key-steps.ts'),
    protocols: {
      flooding: () => example(import('./algorithms/examples/flooding.ts')),
      echo: () => example(import('./algorithms/examples/echo.ts')),
      'ring-election': () => example(import('./algorithms/exercises/ring-election.ts'), 2),
      bully: () => example(import('./algorithms/exercises/bully.ts'), 3),
      'lamport-clocks': () => example(import('./algorithms/exercises/lamport-clocks.ts')),
      'vector-clocks': () => example(import('./algorithms/exercises/vector-clocks.ts')),
      'ricart-agrawala': () => example(import('./algorithms/examples/ricart-agrawala.ts')),
      'chandy-lamport': () => example(import('./algorithms/examples/chandy-lamport.ts')),
      'bellman-ford': () => example(import('./algorithms/exercises/bellman-ford.ts')),
      'go-back-n': () => example(import('./algorithms/exercises/go-back-n.ts')),
      'selective-repeat': () => example(import('./algorithms/exercises/selective-repeat.ts')),
      'tcp-rounds': async () => (await import('./algorithms/exercises/tcp-rounds.ts')).tcpRoundsDefinition,
      quorums: () => example(import('./algorithms/examples/quorums.ts')),
      'chain-replication': () => example(import('./algorithms/examples/chain-replication.ts')),
      chord: () => example(import('./algorithms/examples/chord.ts')),
      'crdt-counter': () => example(import('./algorithms/examples/crdt-counter.ts')),
      'crdt-set': () => example(import('./algorithms/examples/crdt-set.ts')),
      pbft: () => example(import('./algorithms/examples/pbft.ts')),
    },
  },
  {
    id: 'maelstrom',
    scenarios: () => import('./maelstrom/scenarios.ts'),
    keySteps: () => import('./maelstrom/key-steps.ts'),
    protocols: {
      maelstrom: async () => (await import('./maelstrom/maelstrom/definition.ts')).maelstromDefinition,
    },
  },
];
