import { describe, expect, test } from 'vitest';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { actions } from '../../dev/testing/small.ts';
import { Framer } from './framer.ts';

/** Enough for each kind of message to occur in most scenarios. */
const EVENTS = 500;

/** Packets whose bytes are more or fewer than the run says. */
function wrongSizes(scenario: Scenario): readonly string[] {
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: scenario.interventions });
  kernel.detail = { views: false, states: true };
  const framer = new Framer(scenario, registry);
  const wrong = new Set<string>();
  for (let event = kernel.step(); event && event.event < EVENTS; event = kernel.step()) {
    const sizes = new Map(
      event.effects.flatMap((effect) =>
        effect.kind === 'send' || effect.kind === 'flight' ? [[effect.packet, effect.bytes]] : [],
      ),
    );
    for (const { packet, process, message, length } of framer.take(event)) {
      if (message !== null && length !== sizes.get(packet)) {
        wrong.add(`${process} ${JSON.stringify(message).slice(0, 200)}: ${length}, not ${sizes.get(packet)}`);
      }
    }
  }
  return [...wrong];
}

describe('a packet has as many bytes as the run says', () => {
  test.each(builtinScenarios.map((scenario) => [scenario.id, scenario] as const))('%s', (_, scenario) =>
    expect(wrongSizes(scenario)).toEqual([]),
  );
});

test.each([
  ['a client of Kafka uses its numbers again', 'broker-replay', 'audit', 20_004_001],
  ['TLS begins in the clear again', 'message-eavesdropper', 'S', 186_917_601],
])('after a restart %s, and packets still have their bytes', (_, id, node, time) => {
  const interventions = actions(
    [time, { kind: 'crash', node, disk: 'lost' }],
    [time + 1000, { kind: 'restart', node }],
  );
  expect(wrongSizes({ ...builtinScenarios.find((scenario) => scenario.id === id)!, interventions })).toEqual([]);
});
