// Settings that contradict each other are completed, refused or named in a warning.
import { expect, test } from 'vitest';
import { slices, summaryOf, usualEnd } from '../analysis/run-to-end.ts';
import { Kernel } from '../core/kernel/kernel.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { Setting } from '../core/model/setting.ts';
import { MILLISECOND, SECOND } from '../core/model/time.ts';
import type { Json, JsonObject } from '../core/util/json.ts';
import { isSample } from '../dev/testing/scenarios.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { warningsOf } from '../io/scenarios/warnings.ts';
import { InputError } from '../io/text/input-error.ts';
import { builtinScenarios, registry } from './registry.ts';

/** What a person might try: each choice, and a tenth or ten times the number. A number that is off is turned on. */
function listValues(setting: Setting, usual: Json): readonly Json[] {
  if ('list' in setting) return [];
  if (setting.type === 'boolean') return [!usual];
  if (setting.type === 'text') return setting.choices?.filter((choice) => choice !== usual) ?? [];
  if (typeof usual !== 'number') return [];
  if (usual === 0) return [setting.type === 'duration' ? 100 * MILLISECOND : 2];
  return [setting.type === 'number' ? usual / 10 : Math.ceil(usual / 10), usual * 10];
}

/** Whether work gets done; null if the settings are refused or warned of. */
function works(base: Scenario, protocol: string, set: JsonObject): boolean | null {
  const processes = base.processes.map((spec) =>
    spec.protocol === protocol ? { ...spec, config: { ...spec.config, ...set } } : spec,
  );
  try {
    const scenario = applySettings({ ...base, processes }, {}, registry);
    if (warningsOf(scenario, registry).length > 0) return null;
    const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [], folds: 'metrics' });
    const end = usualEnd(scenario);
    Array.from(slices(kernel, end));
    const { headline, violations } = summaryOf(scenario, kernel, null, end);
    // Failures beside successes are overload, which is a result. A first burst may come after the end.
    return (headline.done > 0 || headline.offered === 0) && violations.length === 0;
  } catch (error) {
    if (error instanceof InputError && error.key.startsWith('settings.')) return null;
    throw error;
  }
}

test.each([
  ['paxos', 'paxos-round', 2],
  ['multi-paxos', 'paxos-multi', 2],
  ['viewstamped', 'paxos-view-change', 2],
  ['balance', 'balance-round-robin', 0.15],
])(
  '%s: two settings that are harmless alone stop no work in silence',
  (protocol, id, seconds) => {
    const base = { ...builtinScenarios.find((each) => each.id === id)!, interventions: [], horizon: seconds * SECOND };
    const { config } = base.processes.find((spec) => spec.protocol === protocol)!;
    const { settings } = registry.find((entry) => entry.protocol.name === protocol)!;
    const changes = Object.entries(settings)
      .flatMap(([name, setting]) =>
        listValues(setting, config[name] ?? setting.default).map((value) => ({ name, value })),
      )
      .filter(({ name, value }) => works(base, protocol, { [name]: value }) !== false);
    const pairs = changes.flatMap((one, at) =>
      changes
        .slice(0, at)
        .filter(({ name }) => name !== one.name)
        .map((other) => ({ [one.name]: one.value, [other.name]: other.value })),
    );
    expect(works(base, protocol, {})).toBe(true);
    const tested = pairs.filter((_pair, at) => !isSample || at % 4 === 0);
    expect(tested.filter((pair) => works(base, protocol, pair) === false)).toEqual([]);
  },
  600_000,
);
