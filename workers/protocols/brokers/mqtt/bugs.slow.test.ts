// Each rule that can be turned off is missed by a check.
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { at, run, violations } from '../../../dev/testing/run.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { registry } from '../../registry.ts';
import { lastWill } from '../scenarios/mqtt/last-will.ts';
import { sensors } from '../scenarios/mqtt/sensors.ts';
import { mqttBugs } from './checks.ts';

/** Sensors with QoS 2, whose screen loses its connection again and again, and then takes leave. */
const processes = sensors.processes.map((process) =>
  process.protocol === 'mqtt' ? { ...process, config: { ...process.config, willTopic: 'sensors/%c' } } : process,
);
const scenario = applySettings(
  { ...sensors, processes, interventions: [] },
  { set: { qos: 2, latency: 60 * MILLISECOND } },
  registry,
);
const breaks = Array.from({ length: 12 }, (_item, index) => (2_000 + 1_317 * index) * MILLISECOND).flatMap((time) => [
  at(time, { kind: 'cut', link: 'broker-screen' }),
  at(time + 10 * MILLISECOND, {
    kind: 'request',
    node: 'screen',
    process: 'tcp',
    request: { kind: 'abort', to: 'broker' },
  }),
  at(time + 300 * MILLISECOND, { kind: 'restore', link: 'broker-screen' }),
]);
const leave = at(18 * SECOND, { kind: 'request', node: 's1', process: 'mqtt', request: { kind: 'disconnect' } });

const caught: { readonly [bug: string]: string } = {
  'mqtt-no-redelivery': 'broker.kept',
  'mqtt-identifier-kept': 'broker.once',
  'mqtt-newest-first': 'mqtt.order',
  'mqtt-will-after-leave': 'mqtt.leave',
};

const brokenWith = (bugs: readonly string[]) => [
  ...new Set(
    violations(run({ ...scenario, bugs }, 60 * SECOND, [...breaks, leave])).map((violation) => violation.split(' ')[0]),
  ),
];

test('with all rules, nothing is broken', () => {
  expect(brokenWith([])).toEqual([]);
});

test.each(mqttBugs.map(({ name }) => name))('without the rule %s, a check fails', (name) => {
  expect(brokenWith([name])).toContain(caught[name]);
});

test('a will after a proper disconnection shows in a built-in scenario', () => {
  const leaving = applySettings(lastWill, { set: { disconnectAfter: 2 * SECOND } }, registry);
  expect(
    [[], ['mqtt-will-after-leave']].map((bugs) => violations(run({ ...leaving, bugs }, 3 * SECOND)).length > 0),
  ).toEqual([false, true]);
});
