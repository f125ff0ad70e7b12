import type { JsonObject } from '../../../core/util/json.ts';
import type { Parameter, ProcessSpec, Scenario, ScenarioText } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import {
  DEFAULT_DETECTION,
  defaultDirection,
  type LinkDirection,
  type LinkSpec,
  type NodeId,
  type Topology,
} from '../../../core/model/topology.ts';
import { scenarioOf } from '../../shared/scenarios/builder.ts';
import { balanceSettings } from '../balance/settings.ts';

export { happens } from '../../shared/scenarios/builder.ts';

/** `C1` to `C3`. */
function named(letter: string, count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_item, index) => `${letter}${index + 1}`);
}

/**
 * Clients are somewhere in the country, servers in the same town: so a request is seen on its way where a run is shown
 * slowly.
 */
const CLIENT_LATENCY = 20 * MILLISECOND;
const SERVER_LATENCY = 5 * MILLISECOND;

/** Clients on the left, balancers in the middle, servers on the right; each balancer is linked to all others. */
function starOf(
  clients: readonly NodeId[],
  balancers: readonly NodeId[],
  servers: readonly NodeId[],
  direction: Partial<LinkDirection> = {},
): Topology {
  const link = (a: NodeId, b: NodeId, latency: Nanoseconds): LinkSpec => {
    const full = { ...defaultDirection, latency, ...direction };
    return { id: `${a}-${b}`, ends: [a, b], directions: [full, full], detection: DEFAULT_DETECTION };
  };
  return {
    nodes: [...clients, ...balancers, ...servers].map((id) => ({ id, label: id })),
    links: [
      ...clients.flatMap((client) => balancers.map((balancer) => link(client, balancer, CLIENT_LATENCY))),
      ...balancers.flatMap((balancer) => servers.map((server) => link(balancer, server, SERVER_LATENCY))),
    ],
  };
}

/** What a parameter is besides the setting that it sets. */
const besides: { readonly [name: string]: Partial<Parameter> } = {
  weights: { counts: { protocol: 'balance', config: 'servers' } },
  // Whoever sets a rate wants requests.
  rate: { minimum: 0.001 },
  trace: { implies: { arrivals: 'trace', requests: 0 } },
  queueLimit: { maximum: 1_000_000 },
  requestsMax: { maximum: 1_000_000 },
  connectionsMax: { maximum: 1_000_000 },
  pendingMax: { maximum: 1_000_000 },
};

/** Where requests cannot come from a trace: nobody could say from which. */
const untraced = { choices: ['constant', 'poisson', 'bursty'] };

/** Settings that every scenario has; the others come with what it is about. */
const common = ['policy', 'weights', 'requests', 'rate', 'arrivals', 'service', 'serviceMean', 'speeds', 'workers'];

type Draft = {
  readonly id: string;
  readonly en: ScenarioText;
  readonly zh: ScenarioText;
  readonly clients?: number;
  readonly balancers?: number;
  readonly servers: number;
  readonly config: JsonObject;
  /** Settings besides the common ones. */
  readonly more?: readonly string[];
  readonly direction?: Partial<LinkDirection>;
} & Partial<Pick<Scenario, 'seed' | 'interventions' | 'horizon' | 'opening' | 'bugs'>>;

/** A scenario of this family, with what most of them share. */
export function balanceScenario({
  id,
  en,
  zh,
  clients = 2,
  balancers = 1,
  servers,
  config,
  more = [],
  direction,
  ...rest
}: Draft): Scenario {
  const clientIds = named('C', clients);
  const balancerIds = balancers === 1 ? ['LB'] : named('LB', balancers);
  const serverIds = named('S', servers);
  const settings: JsonObject = { weights: serverIds.map(() => 1), speeds: serverIds.map(() => 1), ...config };
  const processes: readonly ProcessSpec[] = [
    { protocol: 'balance', nodes: 'all', config: { balancers: balancerIds, servers: serverIds, ...settings } },
  ];
  const names = [...common, ...more.filter((name) => !common.includes(name))];
  const drafts = names.map((name) => ({
    sets: [{ protocol: 'balance', config: name }],
    ...(name === 'arrivals' && !names.includes('trace') ? untraced : besides[name]),
  }));
  const topology = starOf(clientIds, balancerIds, serverIds, direction);
  const opening = { time: 0, speed: 0.02, select: balancerIds[0]! };
  return scenarioOf(
    {
      id,
      family: 'balance',
      text: { en, zh },
      topology,
      processes,
      parameters: drafts,
      horizon: 60 * SECOND,
      opening,
      ...rest,
    },
    new Map([['balance', balanceSettings]]),
  );
}
