import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Kernel } from '../../../core/kernel/kernel.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { actions } from '../../../dev/testing/small.ts';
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

test.each([
  ['stay overdue when another server restarts, and applies old entries again', 3900, { failed: 1, overdue: 5 }],
  ['fail when that leader itself learns of the later term', 6000, { failed: 6, overdue: 0 }],
])('the writes at a former leader %s', (_what, until, counts) => {
  const builtin = builtinScenarios.find(({ id }) => id === 'raft-leader-crash')!;
  const scenario = { ...builtin, interventions: [] };
  const links = ['S2', 'S3', 'S4', 'S5'].map((peer) => `S1-${peer}`);
  const interventions = actions(
    ...links.map((link) => [SECOND, { kind: 'cut', link }] as const),
    [2 * SECOND, { kind: 'crash', node: 'S2' }],
    [3 * SECOND, { kind: 'restart', node: 'S2' }],
    ...links.map((link) => [4 * SECOND, { kind: 'restore', link }] as const),
  );
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions, folds: 'metrics' });
  while (kernel.step(until * MILLISECOND));
  expect(kernel.folds.headline(kernel.world)).toMatchObject(counts);
});
