import type { JsonObject } from '../../../../core/util/json.ts';
import { LINKS, type linkSettings, type ParameterDraft } from '../../../../core/model/parameter.ts';
import type { ProcessSpec, Scenario, ScenarioText } from '../../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { DEFAULT_DETECTION, defaultDirection, type LinkDirection } from '../../../../core/model/topology.ts';
import { scenarioOf } from '../../../shared/scenarios/builder.ts';
import { tcpSettings } from '../../tcp/settings.ts';
import { udpSettings } from '../../udp/settings.ts';

type Draft = {
  readonly id: string;
  readonly en: ScenarioText;
  readonly zh: ScenarioText;
  readonly direction?: Partial<LinkDirection>;
  readonly config: JsonObject;
  /** Settings of TCP that can be chosen before a run, and quantities of the link. */
  readonly parameters: readonly (keyof typeof tcpSettings)[];
  readonly links?: readonly (keyof typeof linkSettings)[];
  /** Whether the same program may use datagrams instead. */
  readonly datagrams?: true;
} & Partial<Pick<Scenario, 'seed' | 'interventions' | 'horizon' | 'opening'>>;

/** Two programs with a connection between them: C sends, S receives. */
export function socketScenario({
  id,
  en,
  zh,
  direction,
  config,
  parameters,
  links = ['latency'],
  datagrams,
  ...rest
}: Draft): Scenario {
  const full: LinkDirection = {
    ...defaultDirection,
    latency: 25 * MILLISECOND,
    bandwidth: 1_000_000_000,
    queue: 1_000_000_000,
    ...direction,
  };
  const processes: readonly ProcessSpec[] = [
    { protocol: 'tcp', nodes: 'all', config: { from: 'C', to: 'S', ...config } },
  ];
  const topology = {
    nodes: [
      { id: 'C', label: 'C', drawn: { x: 0, y: 0 } },
      { id: 'S', label: 'S', drawn: { x: 1, y: 0 } },
    ],
    links: [{ id: 'C-S', ends: ['C', 'S'] as const, directions: [full, full] as const, detection: DEFAULT_DETECTION }],
  };
  const drafts: readonly ParameterDraft[] = [
    ...parameters.map((name) => ({
      sets: (datagrams && name in udpSettings ? ['tcp', 'udp'] : ['tcp']).map((protocol) => ({
        protocol,
        config: name,
      })),
    })),
    ...links.map((name) => ({ sets: [{ protocol: LINKS, config: name }], default: full[name] })),
    ...(datagrams
      ? [
          {
            name: 'transport',
            type: 'text',
            choices: ['tcp', 'udp'],
            default: 'tcp',
            sets: [],
            exchanges: true,
          } as const,
        ]
      : []),
  ];
  const opening = { time: 0, speed: 0.01, select: 'C' };
  return scenarioOf(
    {
      id,
      family: 'message',
      text: { en, zh },
      topology,
      processes,
      parameters: drafts,
      horizon: 60 * SECOND,
      opening,
      ...rest,
    },
    new Map([['tcp', tcpSettings]]),
  );
}
