import { expect, test } from 'vitest';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { ProtocolEntry } from '../../core/model/protocol.ts';
import type { Json } from '../../core/util/json.ts';
import { courierEntry, couriers, errand } from './courier.ts';
import { frozen, notJson } from './frozen.ts';
import { eventsOf, lineOf, scenarioOf, setupOf } from './small.ts';

test('a handler that changes the state or the message it was given is caught', () => {
  const careless = {
    ...courierEntry.protocol,
    receive: (_self: unknown, state: Json): Json => ((state as { received: Json[] }).received.push(null), state),
  };
  const scenario = scenarioOf(lineOf(['a', 'b']), [couriers], {
    workload: [errand(0, 'a', { do: 'send', to: 'b', bytes: 1 })],
  });
  const run = (entry: ProtocolEntry) => {
    const kernel = new Kernel(setupOf(scenario, frozen([entry])));
    eventsOf(kernel);
    return kernel.halt?.key;
  };
  expect(run(courierEntry)).toBeUndefined();
  expect(run({ ...courierEntry, protocol: careless })).toBe('kernel.fault');
});

test.each([undefined, Number.NaN, -0, new Map(), { a: [() => 1] }])('%j is no JSON', (value) =>
  expect(notJson({ value })).toMatch(/^state\.value/),
);
