// What a declaration does not allow is refused by name.
import { expect, test } from 'vitest';
import { checkValues, isCalled } from '../io/scenarios/configuration.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { complaint } from '../io/testing/read.ts';
import type { Json } from '../core/util/json.ts';
import { noValues } from '../dev/testing/any-value.ts';
import { builtinScenarios, registry } from './registry.ts';

test.each(registry.map((entry) => [entry.protocol.name, entry] as const))(
  '%s: what a setting may not be is refused by its name',
  (_name, { settings }) => {
    const refusal = (name: string, value: Json): string =>
      complaint(() => checkValues({ [name]: value }, settings, new Set(['a']), (key) => key));
    const accepted = Object.entries(settings).flatMap(([name, setting]) =>
      noValues(setting)
        .filter((value) => !refusal(name, value).includes(name))
        .map((value) => [name, value]),
    );
    expect(accepted).toEqual([]);
  },
);

test('what is simulated is not said to be left out', () => {
  const both = registry.flatMap(({ settings, unsimulated = [] }) =>
    Object.keys(settings).filter((name) => unsimulated.some((known) => isCalled(name, known))),
  );
  expect(both).toEqual([]);
  const partitions = builtinScenarios.find(({ id }) => id === 'broker-partitions')!;
  expect(complaint(() => applySettings(partitions, { set: { 'compression.type': 'gzip' } }, registry))).toContain(
    'not simulated',
  );
  // A family of names, as in rabbitmq.conf.
  const queue = builtinScenarios.find(({ id }) => id === 'broker-work-queue')!;
  expect(complaint(() => applySettings(queue, { set: { 'log.file.level': 'debug' } }, registry))).toContain(
    'not simulated',
  );
});
