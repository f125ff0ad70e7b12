import { expect, test, vi } from 'vitest';
import { Kernel } from '../../../../core/kernel/kernel.ts';
import { copyWorld } from '../../../../core/kernel/world.ts';
import { SECOND } from '../../../../core/model/time.ts';
import { systemWith } from '../../../../dev/testing/failing-parts.ts';
import { readShort } from '../../../../io/scenarios/short/yaml.ts';
import { catalog, registry } from '../../../registry.ts';
import type { SystemLoad } from '../../../../core/model/presentation/system.ts';
import { Locator } from './locate.ts';

const longestWait = ({ places }: SystemLoad) => places.toSorted((a, b) => b.waited - a.waited)[0]!.name;

test('a hung database is found by listing a few calls an event, however many calls wait', () => {
  const scenario = systemWith('database', 50, 'pause');
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: scenario.interventions, folds: 'metrics' });
  const contents = vi.spyOn(Locator.prototype, 'contents');
  while (kernel.step(30 * SECOND));
  const lists = new Set(contents.mock.results.flatMap((result) => (result.type === 'return' ? [result.value] : [])));
  contents.mockRestore();
  const listed = [...lists].reduce((sum, { calls }) => sum + calls.length, 0);
  const { folds, world } = kernel;
  expect(listed / world.event).toBeLessThan(10);
  expect(longestWait(folds.system(world, 'whole', folds.report(world)!)!)).toBe('target');
});

test('answers that wait at a frozen client are not blamed on its link', async () => {
  const scenario = (await catalog.scenario('system-connection-pool'))!;
  const pause = {
    id: 'pause',
    at: { time: 5 * SECOND, done: 0, order: 0 },
    do: { kind: 'pause', node: 'users' },
  } as const;
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [pause], folds: 'metrics' });
  while (kernel.step(15 * SECOND));
  const { folds, world } = kernel;
  expect(longestWait(folds.system(world, 'whole', folds.report(world, 15 * SECOND)!)!)).toBe('users');
});

test('the calls that a database reads after a pause wait in its queue, and not on the link to it', async () => {
  const scenario = (await catalog.scenario('system-checkout'))!;
  const at = { time: 4 * SECOND, done: 0, order: 0 };
  const pause = { id: 'pause', at, do: { kind: 'pause', node: 'db', for: 3 * SECOND } } as const;
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [pause], folds: 'metrics' });
  const { folds, world } = kernel;
  while (kernel.step(7.2 * SECOND));
  const start = { from: 7.2 * SECOND, world: copyWorld(world) };
  while (kernel.step(8.2 * SECOND));
  expect(longestWait(folds.system(world, start, folds.report(world, 8.2 * SECOND, start)!)!)).toBe('db');
});

test.each([1, 3])(
  'a Kafka part named bus-1 has its failures and conditions under that name when its %i brokers are down',
  (brokers) => {
    const { scenario } = readShort(
      `parts:
  users: { is: clients, rate: 20/s, calls: bus, timeout: 500ms }
  bus: { is: service, publishes: bus-1/orders, waitForPublish: true }
  bus-1: { is: kafka, brokers: ${brokers} }
events: [{ at: 2s, crash: bus-1 }]`,
      registry,
    );
    const kernel = new Kernel({ scenario, seed: 1, registry, interventions: scenario.interventions, folds: 'metrics' });
    while (kernel.step(5 * SECOND));
    const { folds, world } = kernel;
    const { places } = folds.system(world, 'whole', folds.report(world)!)!;
    expect(places.filter(({ failed }) => failed > 0)).toMatchObject([{ name: 'bus-1' }]);
    expect(folds.conditions(world)).toMatchObject([{ part: 'bus-1', kind: 'down' }]);
  },
);
