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

/** Protocols whose fields are labelled by their identifiers as well as by their names in words. */
export const knownByIdentifiers: ReadonlySet<string> = new Set(
  Object.keys(modules)
    .filter((path) => modules[path]!['knownByIdentifiers'])
    .map(protocolOf),
);

const controls: ReadonlyMap<string, readonly Control[]> = new Map(
  [...declared].map(([protocol, settings]) => [protocol, controlsIn(settings)]),
);

/**
 * The controls for a protocol's live settings. A setting with a value for each node also gets a control at that node.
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

/** The controls of a protocol that a scenario offers. */
export function controlsOf(scenario: Pick<Scenario, 'parameters'>, protocol: string): readonly Control[] {
  return (
    controls.get(protocol)?.filter((control) => control.members || parameterOfControl(scenario, protocol, control)) ??
    []
  );
}

/**
 * The control whose value is shown as a run's name above the stage: the scenario's first eligible control. When two
 * runs are compared, the settings that go to the same nodes as this control's may differ.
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
