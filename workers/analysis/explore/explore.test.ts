// Exploring visits every state once. The counts of Paxos are those that Stateright publishes for the same system.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../io/scenarios/settings.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { count } from '../../protocols/paxos/scenarios/count.ts';
import { paxosBugs } from '../../protocols/paxos/paxos/bugs.ts';
import { registry } from '../../protocols/registry.ts';
import { Explorer, type Exploration } from './explore.ts';
import { recordWay } from './record.ts';
import { replayCounterexample } from './counterexample-replay.ts';

const whole = { losses: 0, duplicates: 0, crashes: 0 };
const everything = { states: 1_000_000, depth: Infinity };

function explored(scenario = count, allowance = whole): Exploration {
  return new Explorer(scenario, registry, allowance).explore(everything);
}

test('three servers and two clients reach 16,668 states, and a client first gets an answer at depth 8', () => {
  const { states, complete, violations, first } = explored();
  expect({ states, complete, violations }).toEqual({ states: 16_668, complete: true, violations: [] });
  expect(first['paxos.read']).toBe(8);
});

test('with one client there are 265', () =>
  expect(explored(applySettings(count, { set: { clients: 1 } }, registry)).states).toBe(265));

test('a limit of states or of steps ends it early, and it can go on from there', () => {
  const explorer = new Explorer(count, registry, whole);
  expect(explorer.explore({ states: 1000, depth: Infinity })).toMatchObject({ complete: false });
  expect(new Explorer(count, registry, whole).explore({ states: 1_000_000, depth: 5 })).toMatchObject({
    complete: false,
    depth: 5,
  });
  expect(explorer.explore(everything)).toMatchObject({ complete: true, states: 16_668 });
});

describe.each(paxosBugs.map(({ name }) => name))('without the rule “%s”', (bug) => {
  const scenario = { ...count, bugs: [bug] };
  const [broken] = explored(scenario).violations;

  test('two servers learn of different values, and the shortest way there is found', () => {
    expect(broken).toMatchObject({ invariant: 'paxos.agreement', depth: bug === 'majority-floor-half' ? 2 : 10 });
    expect(broken!.steps).toHaveLength(broken!.depth);
  });

  test('that way is an ordinary run, in which the same check fails, and it opens there', () => {
    const told = replayCounterexample(scenario, registry, broken!.steps)!;
    const kernel = new Kernel({ ...told, seed: 1, registry });
    while (kernel.step());
    expect(kernel.world.violations.map(({ invariant }) => invariant)).toContain('paxos.agreement');
    // Other checks fail before it on some of these ways.
    expect(recordWay(scenario, registry, broken!)?.time).toBe(
      kernel.world.violations.find(({ invariant }) => invariant === 'paxos.agreement')?.time,
    );
  });
});
