// The largest count that Stateright publishes for this system, and faults of every kind.
import { expect, test } from 'vitest';
import { applySettings } from '../../io/scenarios/settings.ts';
import { small } from '../../protocols/consensus/scenarios/small.ts';
import { count } from '../../protocols/paxos/scenarios/count.ts';
import { registry } from '../../protocols/registry.ts';
import { Explorer } from './explore.ts';

test('three servers and three clients reach 1,194,428 states, and nobody disagrees', () => {
  const explorer = new Explorer(applySettings(count, { set: { clients: 3 } }, registry), registry, {
    losses: 0,
    duplicates: 0,
    crashes: 0,
  });
  expect(explorer.explore({ states: 2_000_000, depth: Infinity })).toMatchObject({
    states: 1_194_428,
    complete: true,
    violations: [],
  });
});

test('a message may be lost or come twice, a server may crash and come back: nobody disagrees', () => {
  const one = applySettings(count, { set: { clients: 1 } }, registry);
  const found = new Explorer(one, registry, { losses: 1, duplicates: 1, crashes: 1 }).explore({
    states: 1_000_000,
    depth: Infinity,
  });
  expect(found).toMatchObject({ complete: true, violations: [] });
  expect(found.first['paxos.recover']).toBeGreaterThan(0);
});

test('Raft: without its vote on the disk, a server that crashes votes twice, and a term has two leaders after eight steps', () => {
  const crash = { losses: 0, duplicates: 0, crashes: 1 };
  const nearby = { states: 1_000_000, depth: 8 };
  const [broken] = new Explorer({ ...small, bugs: ['vote-not-persisted'] }, registry, crash).explore(nearby).violations;
  expect(broken).toMatchObject({ invariant: 'raft.election-safety', depth: 8 });
  expect(broken!.steps.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['elapse', 'crash', 'recover']));
  expect(new Explorer(small, registry, crash).explore({ ...nearby, depth: 7 }).violations).toEqual([]);
});
