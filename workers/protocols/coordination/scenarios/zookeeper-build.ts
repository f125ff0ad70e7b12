/** What the scenarios of ZooKeeper share: programs between its servers and what their lock protects. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { ParameterDraft } from '../../../core/model/parameter.ts';
import type { Scenario, ScenarioText } from '../../../core/model/scenario.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tcpSettings } from '../../messaging/tcp/settings.ts';
import { link, nodesOf, scenarioOf } from '../../shared/scenarios/builder.ts';
import { zookeeperSettings } from '../zookeeper/settings.ts';

type Draft = {
  readonly id: string;
  readonly en: ScenarioText;
  readonly zh: ScenarioText;
  /** Who is far from all others, and close to each other. */
  readonly far?: readonly NodeId[];
  readonly observers?: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly storage?: NodeId;
  readonly config: JsonObject;
  readonly parameters: readonly string[];
} & Partial<Pick<Scenario, 'seed' | 'interventions' | 'workload' | 'horizon' | 'opening'>>;

const DISTANCE = 150 * MILLISECOND;
const servers: readonly NodeId[] = ['S1', 'S2', 'S3'];

/** Every program is linked to every server and to the storage, and servers to each other. */
export function zookeeperScenario({
  id,
  en,
  zh,
  far = [],
  observers = [],
  clients,
  storage,
  config,
  parameters,
  ...rest
}: Draft): Scenario {
  const all = [...servers, ...observers];
  const between = (a: NodeId, b: NodeId) =>
    link(a, b, { latency: far.includes(a) === far.includes(b) ? 2 * MILLISECOND : DISTANCE, bandwidth: 1_000_000_000 });
  const links = [
    ...(storage === undefined ? [] : clients.map((client) => between(storage, client))),
    ...clients.flatMap((client) => all.map((server) => between(client, server))),
    ...all.flatMap((server, at) => all.slice(at + 1).map((other) => between(server, other))),
  ];
  const processes = [
    { protocol: 'tcp', nodes: 'all', config: { carries: ['zookeeper'], nagle: false } },
    {
      protocol: 'zookeeper',
      nodes: 'all',
      config: {
        servers,
        ...(observers.length > 0 && { observers }),
        clients,
        ...(storage !== undefined && { storage }),
        ...config,
      },
    },
  ] as const;
  const drafts = parameters.map((name): ParameterDraft => ({ sets: [{ protocol: 'zookeeper', config: name }] }));
  return scenarioOf(
    {
      id,
      family: 'coordination',
      text: { en, zh },
      topology: { nodes: nodesOf([...(storage === undefined ? [] : [storage]), ...clients, ...all]), links },
      processes,
      parameters: drafts,
      ...rest,
    },
    new Map<string, Settings>([
      ['tcp', tcpSettings],
      ['zookeeper', zookeeperSettings],
    ]),
  );
}
