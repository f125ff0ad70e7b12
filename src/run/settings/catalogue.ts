import type { Control } from '../../../workers/core/model/presentation/control.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Settings } from '../../../workers/core/model/setting.ts';
import { parameterOfControl } from './settings.ts';

const modules = import.meta.glob<{ readonly [name: string]: Settings | true }>('/workers/protocols/**/controls.ts', {
  eager: true,
});

const protocolOf = (path: string): string => path.split('/').at(-2) ?? '';

/** The settings of each protocol that the page has labels for, by protocol name. */
export const declared: ReadonlyMap<string, Settings> = new Map(
  Object.entries(modules).flatMap(([path, module]) =>
    Object.values(module)
      .filter((one) => one !== true)
      .map((settings) => [protocolOf(path), settings]),
  ),
);

/** The protocols whose settings show their identifier next to their translated label. */
export const knownByIdentifiers: ReadonlySet<string> = new Set(
  Object.keys(modules)
    .filter((path) => modules[path]!['knownByIdentifiers'])
    .map(protocolOf),
);

const controls: ReadonlyMap<string, readonly Control[]> = new Map(
  [...declared].map(([protocol, settings]) => [protocol, controlsIn(settings)]),
);

/**
 * The UI controls for the settings that can be changed during a run. A setting that holds one value per node also gets
 * a control on each of those nodes.
 */
function controlsIn(settings: Settings): readonly Control[] {
  return Object.entries(settings).flatMap(([setting, { live }]): Control[] => {
    if (!live) return [];
    const { at, each } = live;
    return [
      { setting, ...live },
      ...(each !== undefined && at !== null && at !== each ? [{ setting, ...live, at: each, to: at }] : []),
    ];
  });
}

/**
 * The UI controls that a scenario shows for changing a protocol's settings during a run: a control for each setting
 * that has a scenario parameter, and the controls that add a node to a list or remove it.
 */
export function controlsOf(scenario: Pick<Scenario, 'parameters'>, protocol: string): readonly Control[] {
  return (
    controls.get(protocol)?.filter((control) => control.members || parameterOfControl(scenario, protocol, control)) ??
    []
  );
}

/**
 * The UI control whose value is displayed as the run's name, such as the load-balancing algorithm. It is the first
 * control with `groups`, in the order of the scenario's parameters. Two compared runs may differ in this setting, and
 * in any other setting that configures the same nodes.
 */
export function namingControl(
  scenario: Pick<Scenario, 'processes' | 'parameters'>,
): { readonly protocol: string; readonly control: Control } | null {
  for (const { protocol } of scenario.processes) {
    const place = (control: Control): number =>
      scenario.parameters.findIndex(({ sets }) => sets.some(({ config }) => config === control.setting));
    const [control] = controlsOf(scenario, protocol)
      .filter(({ groups }) => groups)
      .toSorted((a, b) => place(a) - place(b));
    if (control) return { protocol, control };
  }
  return null;
}
