/** A failure must not make the simulator slow. These tests count work; `npm run bench -- failures` takes the time. */
import { expect, test, vi } from 'vitest';
import { Kernel } from '../core/kernel/kernel.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { SECOND } from '../core/model/time.ts';
import { kafkaHoldings } from '../protocols/brokers/kafka/holdings.ts';
import { mqttHoldings } from '../protocols/brokers/mqtt/holdings.ts';
import { rabbitmqHoldings } from '../protocols/brokers/rabbitmq/holdings.ts';
import type { Holdings } from '../protocols/brokers/delivery/accounts.ts';
import { registry } from '../protocols/registry.ts';
import { failingParts, partFaults, systemWith } from './testing/failing-parts.ts';

function runFor(seconds: number, scenario: Scenario, folds: 'none' | 'metrics' = 'none'): Kernel {
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: scenario.interventions, folds });
  while (kernel.step(seconds * SECOND));
  expect(kernel.halt).toBeNull();
  return kernel;
}

test.each(failingParts)('%s: dead, hung or cut off, it makes at most three times the events', (kind) => {
  const healthy = runFor(6, systemWith(kind, 5)).world.event;
  for (const fault of partFaults) expect(runFor(6, systemWith(kind, 5, fault)).world.event).toBeLessThan(3 * healthy);
});

const brokers: readonly Holdings[] = [kafkaHoldings, rabbitmqHoldings, mqttHoldings];

test.each(brokers)('$protocol: attempts to reach a dead broker do not search the backlog', (holdings) => {
  const inState = vi.spyOn(holdings, 'inState');
  const { world } = runFor(20, systemWith(holdings.protocol, 20, 'crash'), 'metrics');
  const searched = inState.mock.results.flatMap((result) => (result.type === 'return' ? result.value : []));
  inState.mockRestore();
  expect(searched.length).toBeGreaterThan(0);
  expect(searched.length).toBeLessThan(2 * world.event);
});

function longestList(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  return Math.max(Array.isArray(value) ? value.length : 0, ...Object.values(value).map(longestList));
}

test.each([
  ['rabbitmq', 'crash', 'rabbitmq'],
  ['mqtt', 'crash', 'mqtt'],
  ['mqtt', 'partition', 'tcp'],
] as const)(
  'after a %s %s, the backlog of %s is in no long list, which each message would copy',
  (kind, fault, layer) => {
    const { worldView } = runFor(20, systemWith(kind, 20, fault));
    const longest = longestList(worldView.state('api', layer));
    expect(longest).toBeGreaterThan(10);
    expect(longest).toBeLessThanOrEqual(64);
  },
);
