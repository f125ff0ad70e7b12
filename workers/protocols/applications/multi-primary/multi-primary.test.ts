// What three ways to resolve a conflict lose. Each rule that can be turned off is missed by a check.
import { describe, expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import { SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { run } from '../../../dev/testing/run.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { fastClock, twoPrimaries } from '../scenarios/multi-primary.ts';
import { multiPrimaryPresenter } from './panels.ts';
import type { Config, State } from './state.ts';
import { merged } from './versions.ts';

type Run = ReturnType<typeof run>;

function ran(resolution: Config['resolution'], scenario = twoPrimaries): Run {
  return run(applySettings(scenario, { set: { resolution } }, registry), scenario.horizon);
}

const lost = ({ kernel }: Run): ReadonlySet<string> => new Set(kernel.world.losses.map(({ invariant }) => invariant));

describe('two databases are cut apart, take writes, and meet again', () => {
  test('last write wins: additions and removals of one side are lost', () => {
    expect(lost(ran('last-write-wins'))).toEqual(new Set(['multi-primary.kept', 'multi-primary.removed']));
  });

  // DeCandia and others, Dynamo (2007), section 4.4: an addition is never lost, but deleted items can resurface.
  test('versions that the client unites: no addition is lost, and removed items come back', () => {
    expect(lost(ran('siblings'))).toEqual(new Set(['multi-primary.removed']));
  });

  test('a set that merges item by item loses neither', () => {
    expect(lost(ran('set'))).toEqual(new Set());
  });
});

test('a database that restarts during the cut shows no item as replicated', () => {
  const interventions = [
    ...twoPrimaries.interventions.slice(0, 1),
    happens('crash', 3 * SECOND, { kind: 'crash', node: 'east' }),
    happens('restart', 3.1 * SECOND, { kind: 'restart', node: 'east' }),
  ];
  const { kernel } = run({ ...twoPrimaries, interventions }, 3.2 * SECOND);
  const { queues } = multiPrimaryPresenter.project(kernel.worldView.state('east', 'multi-primary') as State);
  expect(new Set(queues![0]!.cells.map(({ state }) => state))).toEqual(new Set(['works']));
});

test('a fast clock makes later writes lose without any cut; vector clocks do not ask it', () => {
  expect(lost(ran('last-write-wins', fastClock)).has('multi-primary.kept')).toBe(true);
  expect(lost(ran('siblings', fastClock))).toEqual(new Set());
});

// DeCandia and others, Dynamo (2007), figure 3: D3 [(Sx, 2), (Sy, 1)] and D4 [(Sx, 2), (Sz, 1)] are in conflict, and
// both replace D2.
test('the versions of figure 3 of the Dynamo paper', () => {
  const version = (node: string, count: number) => ({ node, count, time: count, items: [`${node} ${count}`] });
  const d2 = { clock: [{ node: 'Sx', count: 2 }], versions: [version('Sx', 2)] };
  const d3 = {
    clock: [
      { node: 'Sx', count: 2 },
      { node: 'Sy', count: 1 },
    ],
    versions: [version('Sy', 1)],
  };
  const d4 = {
    clock: [
      { node: 'Sx', count: 2 },
      { node: 'Sz', count: 1 },
    ],
    versions: [version('Sz', 1)],
  };
  expect(merged(d2, d3, 'siblings')).toEqual(d3);
  const both = {
    clock: [
      { node: 'Sx', count: 2 },
      { node: 'Sy', count: 1 },
      { node: 'Sz', count: 1 },
    ],
    versions: [version('Sy', 1), version('Sz', 1)],
  };
  expect(merged(d3, d4, 'siblings')).toEqual(both);
  expect(merged(d4, d3, 'siblings')).toEqual(both);
  expect(merged(both, d2, 'siblings')).toEqual(both);
});

/** Seeds among which random faults find what a missing rule does. */
const SEEDS = 30;

test.each([
  ['last-to-arrive-wins', 'multi-primary.same-state', 'last-write-wins'],
  ['context-ignored', 'multi-primary.kept', 'siblings'],
  ['removals-forgotten', 'multi-primary.removed', 'set'],
] as const)('without the rule %s, a hunt finds %s broken', (bug, broken, resolution) => {
  const ready = applySettings(twoPrimaries, { set: { resolution } }, registry);
  const found = (bugs: readonly string[], seed: number): string | null => {
    const { outcome } = huntSeed({ scenario: { ...ready, bugs }, registry, faults: survivableFaults }, seed);
    return outcome.result === 'violation' ? outcome.invariant : null;
  };
  const seed = Array.from({ length: SEEDS }, (_seed, at) => at + 1).find((each) => found([bug], each) === broken);
  expect(seed).toBeDefined();
  expect(found([], seed!)).toBeNull();
});

test('a write that loses at once is still a change to be replicated, in the chart too', () => {
  const { folds, world, worldView } = run(fastClock, 2.75 * SECOND).kernel;
  const chart = folds.chartReading(world, worldView).charts.find(({ id }) => id === 'apart');
  const east = chart?.kind === 'lines' ? chart.lines.find(({ name }) => name === 'east') : undefined;
  expect(east?.points.at(-1)?.[1]).toBe(1);
});
