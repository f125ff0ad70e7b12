// Whatever a declaration allows runs.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { InputError } from '../io/text/input-error.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { Kernel } from '../core/kernel/kernel.ts';
import type { AddressedIntervention, Intervention } from '../core/model/intervention.ts';
import type { JsonObject } from '../core/util/json.ts';
import type { ProtocolEntry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { Settings } from '../core/model/setting.ts';
import { DAY, MILLISECOND } from '../core/model/time.ts';
import { anyConfiguration, anyRequest } from '../dev/testing/any-value.ts';
import { testedScenarios } from '../dev/testing/scenarios.ts';
import { registry } from './registry.ts';

const EVENTS = 300;

const nodesOf = ({ topology }: Scenario): readonly string[] => topology.nodes.map(({ id }) => id);
const entriesOf = ({ processes }: Scenario): readonly ProtocolEntry[] =>
  registry
    .filter(({ protocol }) => processes.some((spec) => spec.protocol === protocol.name))
    .map((entry) => ({ ...entry, settings: settingsOf(entry) }));

/** An algorithm's durations declare no range, but `setTimer` takes only plausible times. */
function settingsOf({ settings, code }: ProtocolEntry): Settings {
  const plausible = Object.entries(settings).map(([name, setting]) => [
    name,
    code && setting.type === 'duration' ? { ...setting, minimum: MILLISECOND, maximum: DAY } : setting,
  ]);
  return Object.fromEntries(plausible);
}

function changeable(settings: Settings): Settings {
  return Object.fromEntries(Object.entries(settings).filter(([, { fixed }]) => !fixed));
}

/** What a hand may do to a process while it runs. */
function anyAction(scenario: Scenario): fc.Arbitrary<Intervention> {
  const nodes = nodesOf(scenario);
  return fc.oneof(
    ...entriesOf(scenario).flatMap(
      ({ protocol: { name: process }, settings, requests }): fc.Arbitrary<Intervention>[] => [
        anyConfiguration(changeable(settings), nodes).map((set) => ({ kind: 'configure', process, set })),
        ...(requests
          ? [
              fc
                .tuple(fc.constantFrom(...nodes), anyRequest(requests, nodes))
                .map(([node, request]): Intervention => ({ kind: 'request', node, process, request })),
            ]
          : []),
      ],
    ),
  );
}

/** The scenario with other configurations, or null where these do not go together. */
function configured(scenario: Scenario, configs: readonly JsonObject[]): Scenario | null {
  const names = entriesOf(scenario).map(({ protocol }) => protocol.name);
  const processes = scenario.processes.map((spec) => ({
    ...spec,
    config: { ...spec.config, ...configs[names.indexOf(spec.protocol)] },
  }));
  try {
    return applySettings({ ...scenario, processes }, {}, registry);
  } catch (error) {
    if (error instanceof InputError && error.key.endsWith('-with')) return null;
    throw error;
  }
}

test.each(testedScenarios.map((scenario) => [scenario.id, scenario] as const))(
  '%s runs with any values, whatever is set and asked while it does',
  (_id, scenario) => {
    const configs = fc.tuple(
      ...entriesOf(scenario).map(({ settings }) => anyConfiguration(settings, nodesOf(scenario))),
    );
    const actions = fc.array(fc.tuple(fc.integer({ min: 0, max: 1000 }), anyAction(scenario)), { maxLength: 4 });
    fc.assert(
      fc.property(configs, actions, (config, done) => {
        const ready = configured(scenario, config);
        if (!ready) return;
        const interventions = done.map(([at, what], order): AddressedIntervention => ({
          id: `action${order}`,
          at: { time: at * MILLISECOND, done: 0, order },
          do: what,
        }));
        const kernel = new Kernel({
          scenario: ready,
          seed: 1,
          registry,
          interventions: [...ready.interventions, ...interventions].sort((a, b) => a.at.time - b.at.time),
        });
        for (let event = 0; event < EVENTS && kernel.step(ready.horizon); event++);
        expect(kernel.halt).toBeNull();
        // Whatever state that has led to can be shown.
        for (const { protocol, presenter } of entriesOf(scenario)) {
          for (const node of nodesOf(scenario)) {
            const state = kernel.worldView.state(node, protocol.name);
            if (state !== undefined) presenter.panels(state);
          }
        }
      }),
      { numRuns: 2, seed: 1 },
    );
  },
);
