// Three-phase commit under crashes alone is safe and does not block (Skeen 1981).
import { expect, test } from 'vitest';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { at, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { backup } from '../scenarios/two-phase.ts';
import type { State } from './state.ts';

const nodes = ['TM', 'R1', 'R2', 'R3'];
const unharmed: Scenario = { ...backup, interventions: [] };
const phases = ({ kernel }: Run): (string | undefined)[] =>
  nodes.map((node) => (kernel.worldView.state(node, 'commit') as State | undefined)?.phase);
const toEnd = (scenario: Scenario, faults: readonly AddressedIntervention[] = []): Run =>
  run(scenario, scenario.horizon, faults);

test('the pre-commit reaches only some: the first manager takes over, and all commit', () => {
  const done = toEnd(backup);
  expect(
    notes(done, 'commit.pre-committed')
      .map(({ args }) => [args['node'], args['from']])
      .slice(0, 2),
  ).toEqual([
    ['R3', 'TM'],
    ['R1', 'R3'],
  ]);
  expect(notes(done, 'commit.take-over').map(({ node }) => node)).toEqual(['R1']);
  expect(phases(done)).toEqual([undefined, 'committed', 'committed', 'committed']);
});

test('the only manager with the pre-commit crashes too: the others abort, and so do both when they are back', () => {
  const restarts = ['TM', 'R3'].map((node, order) => at(200 * MILLISECOND, { kind: 'restart', node }, order));
  expect(phases(toEnd(backup, [at(150 * MILLISECOND, { kind: 'crash', node: 'R3' }), ...restarts]))).toEqual(
    nodes.map(() => 'aborted'),
  );
});

test('after all have been down, the coordinator commits once every manager is back', () => {
  const crashes = nodes.slice(1).map((node, order) => at(150 * MILLISECOND, { kind: 'crash', node }, order));
  const restarts = nodes.map((node, order) => at(200 * MILLISECOND, { kind: 'restart', node }, order));
  expect(phases(toEnd(backup, [...crashes, ...restarts.slice(0, -1)]))).toEqual([
    'pre-committed',
    'prepared',
    'prepared',
    undefined,
  ]);
  expect(phases(toEnd(backup, [...crashes, ...restarts]))).toEqual(nodes.map(() => 'committed'));
});

/**
 * Every run in which each of `victims` in turn crashes right after something has happened, and may be back 100 ms
 * later.
 */
function* crashing(victims: readonly string[], faults: readonly AddressedIntervention[], from: number): Generator<Run> {
  const done = toEnd(unharmed, faults);
  yield done;
  const [node, ...others] = victims;
  if (node === undefined) return;
  // Within 2 ms a message has left on a fast link, and not on a slow one.
  const moments = new Set(
    done.events
      .map(({ time }) => time + 2 * MILLISECOND)
      .filter((time) => time > from && time < from + 1000 * MILLISECOND),
  );
  for (const time of moments) {
    const crash = at(time, { kind: 'crash', node });
    yield* crashing(others, [...faults, crash], time);
    yield* crashing(others, [...faults, crash, at(time + 100 * MILLISECOND + 1, { kind: 'restart', node })], time);
  }
}

test.each(['R1', 'R3'])(
  'whenever the coordinator and then %s crash, R2 decides, and nobody decides otherwise',
  (manager) => {
    const outcomes = new Set<string | undefined>();
    for (const done of crashing(['TM', manager], [], 40 * MILLISECOND)) {
      expect(violations(done)).toEqual([]);
      outcomes.add(phases(done)[2]);
    }
    expect(outcomes).toEqual(new Set(['committed', 'aborted']));
  },
);
