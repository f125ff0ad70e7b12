import { expect, test } from 'vitest';
import { actions, eventsWithStates, setupOf } from '../../dev/testing/small.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { wrongPacketSizes } from './testing/sizes.ts';

test.each([
  ['a client of Kafka uses its numbers again', 'broker-replay', 'audit', 20_004_001],
  ['TLS begins in the clear again', 'message-eavesdropper', 'S', 186_917_601],
])('after a restart %s, and packets still have their bytes', (_, id, node, time) => {
  const interventions = actions(
    [time, { kind: 'crash', node, disk: 'lost' }],
    [time + 1000, { kind: 'restart', node }],
  );
  const scenario = { ...builtinScenarios.find((one) => one.id === id)!, interventions };
  expect(wrongPacketSizes(scenario, eventsWithStates(setupOf(scenario, registry), 500))).toEqual([]);
});
