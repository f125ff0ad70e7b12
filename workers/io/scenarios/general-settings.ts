/** The settings that a scenario has without declaring them: those of all links, and the load. */
import { LINKS, linkSettings } from '../../core/model/parameter.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Parameter, ProcessSpec, Scenario } from '../../core/model/scenario.ts';
import { defaultsOf } from '../../core/model/setting.ts';
import type { LinkSpec, Topology } from '../../core/model/topology.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { InputError } from '../text/input-error.ts';

const linkParameters = (['latency', 'jitter', 'loss', 'bandwidth'] as const).map((config): Parameter => ({
  ...linkSettings[config],
  name: `links.${config}`,
  sets: [{ protocol: LINKS, config }],
}));

/** The rate of arrivals as a share of what the system can serve. */
export const loadParameter: Parameter = {
  name: 'load',
  type: 'number',
  unit: 'share',
  minimum: 0.001,
  maximum: 4,
  default: 0.5,
  sets: [],
};

export const generalParameters: readonly Parameter[] = [loadParameter, ...linkParameters];

/** The link whose routing cost is named so: `links.u-w.cost`. */
export function linkOfCost({ links }: Topology, name: string): LinkSpec | undefined {
  return links.find(({ id }) => name === `links.${id}.cost`);
}

/** The routing cost of one link, in both directions. */
export function costParameter(topology: Topology, name: string): Parameter | undefined {
  const link = linkOfCost(topology, name);
  return link && { name, type: 'integer', minimum: 1, maximum: 65_535, default: link.directions[0].cost, sets: [] };
}

/** The settings that put a process under this load; null if its protocol does not know its capacity. */
function settingsAtLoad({ protocol, config }: ProcessSpec, load: number, registry: Registry): JsonObject | null {
  const entry = registry.find((candidate) => candidate.protocol.name === protocol);
  return entry?.atLoad?.({ ...defaultsOf(entry.settings), ...config }, load) ?? null;
}

/** Whether a protocol of the scenario knows its capacity. */
export function knowsCapacity({ processes }: Scenario, registry: Registry): boolean {
  return processes.some((spec) => settingsAtLoad(spec, 1, registry) !== null);
}

/** The parameters, showing the values that a general setting has given to a protocol or to the links. */
export function showing(parameters: readonly Parameter[], protocol: string, set: JsonObject): readonly Parameter[] {
  return parameters.map((parameter) => {
    const target = parameter.sets.find((each) => each.protocol === protocol && Object.hasOwn(set, each.config));
    return target ? { ...parameter, default: set[target.config]! } : parameter;
  });
}

/** @throws InputError where no protocol of the scenario knows its capacity */
export function withLoad(scenario: Scenario, load: number, registry: Registry): Scenario {
  const changes = scenario.processes.map((spec) => settingsAtLoad(spec, load, registry));
  if (changes.every((set) => set === null)) throw new InputError('settings.no-load');
  return {
    ...scenario,
    processes: scenario.processes.map((spec, at) => ({ ...spec, config: { ...spec.config, ...changes[at] } })),
    parameters: scenario.processes.reduce(
      (parameters, { protocol }, at) => showing(parameters, protocol, changes[at] ?? {}),
      scenario.parameters,
    ),
  };
}
