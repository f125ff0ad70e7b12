// What only random faults bring to light, and what is read where nobody promises the newest value.
import { expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { Kernel } from '../../../core/kernel/kernel.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import { SECOND } from '../../../core/model/time.ts';
import { builtinScenarios, registry } from '../../registry.ts';
import { run, violations } from '../../../dev/testing/run.ts';

const scenarioOf = (id: string) => builtinScenarios.find((each) => each.id === id)!;

test.each([
  ['zookeeper-older-server', 'zookeeper.image', 1, 5],
  ['zab-unwritten', 'zookeeper.durable', 15, 30],
  ['zab-no-truncate', 'zookeeper.order', 10, 25],
  ['zab-election-blind', 'zookeeper.order', 29, 100],
])('hunting finds %s, which breaks %s, with one of the seeds %i to %i', (bug, invariant, first, last) => {
  const hunt = {
    scenario: applySettings(scenarioOf('coordination-old-leader'), { bugs: [bug] }, registry),
    registry,
    faults: survivableFaults,
  };
  const seeds = Array.from({ length: last - first + 1 }, (_seed, at) => first + at);
  const seed = seeds.find((each) => huntSeed(hunt, each).outcome.result === 'violation');
  expect(seed).toBeDefined();
  expect(huntSeed(hunt, seed!).outcome).toMatchObject({ invariant });
});

test.each([
  ['zab-half', 'zookeeper.order', 'coordination-old-leader'],
  ['zookeeper-nodes-stay', 'zookeeper.ephemeral', 'coordination-session'],
  ['lock-without-looking', 'zookeeper.lock', 'coordination-herd'],
  ['lock-token-ignored', 'zookeeper.token', 'coordination-fencing'],
])('%s breaks %s in %s without any further fault', (bug, invariant, id) => {
  expect(violations(run({ ...scenarioOf(id), bugs: [bug] }, 20 * SECOND)).join()).toContain(invariant);
});

test('an observer answers from its own tree; sync() before a read has it catch up with the leader (Programmer’s Guide, "Consistency Guarantees")', () => {
  const scenario = scenarioOf('coordination-old-read');
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: scenario.interventions });
  const read: (readonly [value: unknown, time: number])[] = [];
  while (kernel.world.time < 10 * SECOND) {
    const event = kernel.step();
    for (const effect of event?.effects ?? []) {
      if (effect.kind === 'note' && effect.key === 'zookeeper.got') read.push([effect.args['value'], event!.time]);
    }
  }
  const old = kernel.world.losses.map(({ invariant, args, missing, time }) => [
    invariant,
    Number(args['newest']) - Number(args['value']),
    missing?.node,
    time,
  ]);
  // Every read without sync() is one behind, and none with it.
  const [before, after] = [
    read.filter(([, time]) => time < 6.5 * SECOND),
    read.filter(([, time]) => time > 6.5 * SECOND),
  ];
  expect(old).toEqual(before.map(([, time]) => ['zookeeper.newest', 1, 'O', time]));
  expect([before.length, after.length]).toEqual([4, 3]);
});
