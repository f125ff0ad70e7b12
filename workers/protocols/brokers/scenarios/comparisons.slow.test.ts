// Scenarios of Kafka that open as two runs show the difference of which their texts speak.
import { expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { metric, notes, run, type Run } from '../../../dev/testing/run.ts';
import { exactlyOnce } from './kafka/exactly-once.ts';
import { rebalance } from './kafka/rebalance.ts';

function bothOf(scenario: Scenario, seconds: number): readonly Run[] {
  return [{}, scenario.opening.beside ?? {}].map((set) =>
    run(applySettings(scenario, { set }, registry), seconds * SECOND),
  );
}

const handledBy = (done: Run, consumer: string) => notes(done, 'broker.handle').filter(({ node }) => node === consumer);

test('the books get bills twice without a transaction; with one, it is aborted and they get none twice', () => {
  const runs = bothOf(exactlyOnce, 14);
  const twice = runs
    .map((done) => handledBy(done, 'books').map(({ args }) => args['causeNumber']))
    .map((numbers) => numbers.length - new Set(numbers).size);
  expect(twice).toEqual([8, 0]);
  expect(runs.map((done) => metric(done, 'outputsDuplicated'))).toEqual(twice);
  expect(notes(runs[1]!, 'kafka.decide').filter(({ args }) => args['form'] === 'abort')).toHaveLength(1);
});

test('c1 is idle during an eager rebalance, and reads on during a cooperative one', () => {
  const [eager, cooperative] = bothOf(rebalance, 9).map(
    (done) => handledBy(done, 'c1').filter(({ time }) => time > 7 * SECOND).length,
  );
  expect([eager, cooperative]).toEqual([0, 12]);
});
