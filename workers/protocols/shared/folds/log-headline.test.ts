import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Kernel } from '../../../core/kernel/kernel.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { builtinScenarios, registry } from '../../registry.ts';

const faults = fc.array(
  fc.tuple(fc.constantFrom('pause', 'pause', 'resume', 'crash', 'restart'), fc.constantFrom(0, 31, 83, 411)),
  { minLength: 1, maxLength: 5 },
);

test('each write counts once, however its leader freezes, crashes and comes back', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'paxos-multi')!;
  const writes = scenario.workload.filter(({ request }) => JSON.stringify(request).includes('propose'));
  fc.assert(
    fc.property(faults, (drawn) => {
      let time = 300.5 * MILLISECOND;
      const interventions = drawn.map(([kind, gap], order) => {
        time += gap * MILLISECOND;
        return { id: `own${order}`, at: { time, done: 0, order }, do: { kind, node: 'S1' } };
      });
      const kernel = new Kernel({ scenario, seed: 1, registry, interventions, folds: 'metrics' });
      while (kernel.step(3 * SECOND));
      expect(kernel.folds.headline(kernel.world)!.offered).toBe(writes.length);
    }),
  );
});

test('a write to a former leader fails once a later term has committed, and not only at a later restart', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'raft-leader-crash')!;
  const cuts = ['S2', 'S3', 'S4', 'S5'].map((peer) => ({ link: `S1-${peer}` }));
  const isolation = { id: 'own', at: { time: SECOND, done: 0, order: 0 }, do: { kind: 'partition', cuts } } as const;
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [isolation], folds: 'metrics' });
  while (kernel.step(1900 * MILLISECOND));
  expect(kernel.folds.headline(kernel.world)).toMatchObject({ offered: 6, done: 2, failed: 4, pending: 0 });
});
