// What the scenarios promise in their words, and the counts that are published for the same specification.
import { describe, expect, test } from 'vitest';
import { Explorer } from '../../../analysis/explore/explore.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { metric, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { count } from '../scenarios/count.ts';
import { blocked, refused, split, threePhase, twoPhase } from '../scenarios/two-phase.ts';
import { commitPresenter } from './panels.ts';
import type { State } from './state.ts';

const toEnd = (scenario: Scenario): Run => run(scenario, scenario.horizon);
const phases = (done: Run): (string | undefined)[] =>
  ['TM', 'R1', 'R2', 'R3'].map((node) => (done.kernel.worldView.state(node, 'commit') as State | undefined)?.phase);
const everybody = (phase: string): string[] => Array.from({ length: 4 }, () => phase);

test('all vote yes: 9 messages, and everybody has committed', () => {
  const done = toEnd(twoPhase);
  expect([phases(done), metric(done, 'commitMessages')]).toEqual([everybody('committed'), 9]);
});

test('one no is enough', () => expect(phases(toEnd(refused))).toEqual(everybody('aborted')));

describe('the coordinator crashes when everybody has voted', () => {
  test('two phases: all managers are blocked, for as long as it is down', () => {
    const done = toEnd(blocked);
    expect(phases(done)).toEqual([undefined, 'prepared', 'prepared', 'prepared']);
    expect(new Set(notes(done, 'commit.blocked').map(({ node }) => node))).toEqual(new Set(['R1', 'R2', 'R3']));
  });

  test('two phases: the others are blocked too when a manager is down as well, since it may know the decision', () => {
    const crash = happens('second', 53 * MILLISECOND, { kind: 'crash', node: 'R3' });
    const done = toEnd({ ...blocked, interventions: [...blocked.interventions, crash] });
    expect(notes(done, 'commit.blocked').map(({ node }) => node)).toEqual(['R1', 'R2']);
    expect(metric(done, 'blockedFromMs')).toBeGreaterThan(53);
  });

  test('when it is back it aborts, because its disk holds no decision, and they follow', () => {
    const back = {
      ...blocked,
      interventions: [...blocked.interventions, happens('back', 2000 * MILLISECOND, { kind: 'restart', node: 'TM' })],
    };
    expect(phases(toEnd(back))).toEqual(everybody('aborted'));
  });

  test('three phases: they abort without it', () =>
    expect(phases(toEnd(threePhase))).toEqual([undefined, 'aborted', 'aborted', 'aborted']));
});

test('three phases: a manager that was down when the pre-commit came asks for the outcome, and does not abort on its timeout', () => {
  const crash = [
    happens('down', 60 * MILLISECOND, { kind: 'crash', node: 'R2' }),
    happens('up', 70 * MILLISECOND, { kind: 'restart', node: 'R2' }),
  ];
  const done = toEnd({ ...split, interventions: crash });
  expect([phases(done), notes(done, 'commit.blocked')]).toEqual([everybody('committed'), []]);
});

test('three phases: a coordinator whose pre-commit never left learns after its restart that the managers have aborted', () => {
  const sent = notes(toEnd(split), 'commit.pre-commit')[0]!.time;
  const crash = [
    happens('down', sent + 1, { kind: 'crash', node: 'TM' }),
    happens('up', 1000 * MILLISECOND, { kind: 'restart', node: 'TM' }),
  ];
  expect(phases(toEnd({ ...split, interventions: crash }))).toEqual(everybody('aborted'));
});

test('on one clock, a manager holds its locks from its vote until it learns the outcome', () => {
  const { kernel } = toEnd({
    ...blocked,
    interventions: [...blocked.interventions, happens('back', 2000 * MILLISECOND, { kind: 'restart', node: 'TM' })],
  });
  const { activity = [], sums, tracks = [] } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  expect(activity.map(({ spans }) => spans.map(({ kind }) => kind))).toEqual([
    ['works'],
    ...Array.from({ length: 3 }, () => ['works', 'held', 'waits']),
  ]);
  // It votes at 10 + 10 + 20 ms, and hears of the abort at 2,000 + 10 ms.
  expect(sums).toEqual([{ key: 'commit.sum.locked', args: { node: 'R1', voted: 40, until: 2010, locked: 1970 } }]);
  // It asks after 300 ms of silence, and has all answers 20 ms later.
  expect(tracks[0]!.finding).toEqual({ key: 'commit.track.blocked', args: { blocked: 2010 - 360 } });
});

test('nodes that begin by themselves are shown as undecided from their start', () => {
  const { folds, world, worldView } = toEnd(count).kernel;
  const { activity = [] } = folds.chartReading(world, worldView);
  expect(activity.map(({ spans }) => spans[0])).toMatchObject(
    Array.from({ length: 4 }, () => ({ kind: 'works', from: 0 })),
  );
});

test('three phases in a split network: the task can be done, and the check says that it is', () => {
  const links = ['TM-R3', 'R1-R3', 'R2-R3'];
  const done = toEnd({
    ...split,
    interventions: [happens('cut', 57 * MILLISECOND, { kind: 'partition', cuts: links.map((link) => ({ link })) })],
  });
  expect(phases(done)).toEqual(['committed', 'committed', 'committed', 'aborted']);
  expect(violations(done).join()).toContain('commit.atomic');
});

describe('the states that Gray and Lamport’s specification can reach', () => {
  const explored = (scenario: Scenario) =>
    new Explorer(scenario, registry, { losses: 0, duplicates: 'any', crashes: 0 }).explore({
      states: 100_000,
      depth: Infinity,
    });

  test.each([
    [3, 288],
    [5, 8832],
  ])('%i managers: %i', (managers, states) =>
    expect(explored(applySettings(count, { set: { managers } }, registry))).toMatchObject({
      states,
      complete: true,
      violations: [],
    }),
  );

  test('the vote that a manager shows until it crashes adds no states', () => {
    const two = applySettings(count, { set: { managers: 2 } }, registry);
    const explorer = new Explorer(two, registry, { losses: 0, duplicates: 'any', crashes: 1 });
    expect(explorer.explore({ states: 1000, depth: Infinity }).states).toBe(471);
  });

  test('without a yes from everybody, one commits and another aborts', () => {
    expect(explored({ ...count, bugs: ['commit-without-all'] }).violations.map(({ invariant }) => invariant)).toEqual([
      'commit.all-voted',
      'commit.atomic',
    ]);
  });

  test('eventually every manager that voted learns the decision; without a timeout, one lost message is enough to prevent it', () => {
    const broken = (losses: number) =>
      new Explorer(count, registry, { losses, duplicates: 0, crashes: 0 })
        .explore({ states: 100_000, depth: Infinity })
        .violations.map(({ invariant }) => invariant);
    expect([broken(0), broken(1)]).toEqual([[], ['commit.informed']]);
  });

  test('without the yes on the disk, one crash is enough for that, nine steps away', () => {
    const explorer = new Explorer({ ...count, bugs: ['prepared-forgotten'] }, registry, {
      losses: 0,
      duplicates: 'any',
      crashes: 1,
    });
    expect(explorer.explore({ states: 100_000, depth: Infinity }).violations).toMatchObject([
      { invariant: 'commit.atomic', depth: 9 },
    ]);
  });
});

test('a manager that forgets its yes in a crash aborts, while the others commit', () => {
  const crash = [
    happens('down', 45 * MILLISECOND, { kind: 'crash', node: 'R3' }),
    happens('up', 50 * MILLISECOND, { kind: 'restart', node: 'R3' }),
  ];
  expect(violations(toEnd({ ...twoPhase, interventions: crash }))).toEqual([]);
  expect(violations(toEnd({ ...twoPhase, interventions: crash, bugs: ['prepared-forgotten'] })).join()).toContain(
    'commit.atomic',
  );
});

test('a coordinator that times out while it writes its decision does not claim to wait for votes', () => {
  const slowDisk = twoPhase.processes.map((spec) => ({
    ...spec,
    config: { ...spec.config, syncDelay: 900 * MILLISECOND, timeout: 500 * MILLISECOND },
  }));
  expect(notes(toEnd({ ...twoPhase, processes: slowDisk }), 'commit.abort-timeout')).toMatchObject([
    { args: { heard: 3, form: 'all-voted' } },
  ]);
});

test('a missing reply to the pre-commit is not shown as a missing vote', () => {
  const done = toEnd({ ...split, interventions: [happens('crash', 56 * MILLISECOND, { kind: 'crash', node: 'R3' })] });
  expect(notes(done, 'commit.commit').map(({ args }) => args)).toMatchObject([{ form: 'timeout', heard: 2 }]);
  expect(commitPresenter.panels(done.kernel.worldView.state('TM', 'commit') as State)).toMatchObject([
    { title: { key: 'commit.panel.answered' } },
  ]);
});

test('a manager that loses its disk loses its locks', () => {
  const crash = happens('lost', 45 * MILLISECOND, { kind: 'crash', node: 'R3', disk: 'lost' });
  const { kernel } = toEnd({ ...twoPhase, interventions: [crash] });
  const { activity } = kernel.folds.chartReading(kernel.world, kernel.worldView);
  expect(activity?.find(({ node }) => node === 'R3')?.spans.at(-1)?.until).toBe(45 * MILLISECOND);
});
