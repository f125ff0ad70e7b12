import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Scenario } from '../../core/model/scenario.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { registry } from '../../protocols/registry.ts';
import { findEffect, isClear } from './effect/effect.ts';
import { WorkRecorder } from './recorder.ts';
import { kernelOf } from './run.ts';

function record(scenario: Scenario) {
  const kernel = kernelOf({ scenario, registry }, scenario.interventions);
  const recorder = new WorkRecorder(kernel, { from: 0, to: Infinity });
  while (kernel.step(scenario.horizon));
  return recorder.read(scenario.horizon);
}

const arbitrary = fc.record({
  seed: fc.integer({ min: 1, max: 1e6 }),
  rate: fc.integer({ min: 5, max: 20 }),
  isClosedLoop: fc.boolean(),
  work: fc.integer({ min: 5, max: 50 }),
  errors: fc.constantFrom<number>(0, 2, 10),
});
const designs = fc
  .sample(arbitrary, { numRuns: 60, seed: 1 })
  .map((design) => ({ ...design, count: 2, events: [] as { at: string; crash: string }[] }));

function recordDesign({ seed, rate, isClosedLoop, work, errors, count, events }: (typeof designs)[number]) {
  const parts = {
    users: { is: 'clients', calls: 'api', ...(isClosedLoop ? { users: rate } : { rate: `${rate}/s` }) },
    api: { is: 'service', count, workers: 8, work: `${work}ms`, errors: `${errors}%` },
  };
  return record({ ...expandShort({ parts, events, until: '10s' }, registry).scenario, seed });
}

test('at most one pair in twenty without an effect gets one', () => {
  const alarms = designs.flatMap((design) => {
    const without = recordDesign(design);
    const others = [
      { ...design, count: 3 },
      { ...design, seed: design.seed + 1 },
    ];
    return others.map((other) => findEffect(without, recordDesign(other)).findings.some(isClear));
  });
  expect(alarms.filter(Boolean).length).toBeLessThanOrEqual(alarms.length / 20);
});

test.each([
  ['a crash', { events: [{ at: '3s', crash: 'api' }] }, 'lasting'],
  ['many errors', { errors: 60 }, /lasting|unserved/],
  ['longer work', { work: 120 }, 'slower'],
])('%s is found in each of 15 designs', (_name, change, kind) => {
  for (const design of designs.slice(0, 15)) {
    const [first] = findEffect(recordDesign(design), recordDesign({ ...design, ...change })).findings;
    expect(first!.kind).toMatch(kind);
    expect(first!.size).toBeGreaterThan(0);
  }
});
