import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Kernel } from '../../../core/kernel/kernel.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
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

type Change = (scenario: Scenario) => Partial<Scenario>;
type Timed = readonly [Nanoseconds, Intervention];

/** The counts of eight writes to S1, every 250 ms from 500 ms on. S2 takes the lead at `changedAt` ms. */
function countWrites(changedAt: number, change: Change = () => ({}), ...more: Timed[]) {
  const builtin = builtinScenarios.find(({ id }) => id === 'raft-leader-crash')!;
  const scenario = { ...builtin, interventions: [], ...change(builtin) };
  const transfer = { kind: 'request', node: 'S1', process: 'raft', request: { kind: 'transfer', to: 'S2' } } as const;
  const interventions = actions([changedAt * MILLISECOND, transfer], ...more);
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions, folds: 'metrics' });
  while (kernel.step(4 * SECOND));
  return kernel.folds.headline(kernel.world)!;
}

test('the first write that a follower refuses fails like the others', () => {
  expect(countWrites(240)).toMatchObject({ offered: 8, failed: 8 });
});

test.each([240, 1100])('a write to all servers counts only at the leader, which has changed at %d ms', (changedAt) => {
  const toAll: Change = ({ workload, topology }) => ({
    workload: workload.flatMap((each) =>
      JSON.stringify(each.request).includes('propose') ? topology.nodes.map(({ id }) => ({ ...each, node: id })) : each,
    ),
  });
  expect(countWrites(changedAt, toAll)).toMatchObject({ offered: 8, done: 8 });
});

const likeEtcd: Change = ({ processes }) => ({
  processes: processes.map((spec) => ({ ...spec, config: { ...spec.config, like: 'etcd' } })),
});

test.each([240, 1100])('a forwarded write counts only at the leader, which has changed at %d ms', (changedAt) => {
  expect(countWrites(changedAt, likeEtcd)).toMatchObject({ offered: 8, done: 8 });
});

test('a write that is forwarded over a cut link stays overdue', () => {
  const cuts = ['S2', 'S3', 'S4', 'S5'].map((peer): Timed => [1490 * MILLISECOND, { kind: 'cut', link: `S1-${peer}` }]);
  expect(countWrites(240, likeEtcd, ...cuts)).toMatchObject({ offered: 8, done: 4, overdue: 4 });
});

test('writes that wait at a frozen follower count once when it forwards them', () => {
  const pause: Timed = [1400 * MILLISECOND, { kind: 'pause', node: 'S1' }];
  const resume: Timed = [2100 * MILLISECOND, { kind: 'resume', node: 'S1' }];
  expect(countWrites(240, likeEtcd, pause)).toMatchObject({ offered: 8, done: 4, overdue: 4 });
  expect(countWrites(240, likeEtcd, pause, resume)).toMatchObject({ offered: 8, done: 8 });
});

test('a write that is forwarded to a frozen leader counts once', () => {
  const pause: Timed = [740 * MILLISECOND, { kind: 'pause', node: 'S2' }];
  const resume: Timed = [800 * MILLISECOND, { kind: 'resume', node: 'S2' }];
  expect(countWrites(240, likeEtcd, pause, resume)).toMatchObject({ offered: 8, done: 8 });
  expect(countWrites(240, likeEtcd, pause).offered).toBe(8);
});

test('a write that is forwarded only after its follower’s disk has synced counts once', () => {
  const slowDisks: Change = ({ processes, workload }) => ({
    processes: processes.map((spec) => ({
      ...spec,
      config: { ...spec.config, like: 'etcd', syncDelay: 20 * MILLISECOND },
    })),
    workload: workload.map((each, at) => (at === 0 ? each : { ...each, time: (600 + 10 * at) * MILLISECOND })),
  });
  expect(countWrites(240, slowDisks)).toMatchObject({ offered: 8, done: 8 });
});
