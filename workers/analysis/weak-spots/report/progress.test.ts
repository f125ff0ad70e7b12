import { expect, test } from 'vitest';
import { SECOND } from '../../../core/model/time.ts';
import { readShort } from '../../../io/scenarios/short/yaml.ts';
import { registry } from '../../../protocols/registry.ts';
import { planWeakSpots } from '../plan.ts';
import { tryFailure } from '../trial.ts';
import { listFinal, orderTrials, RemainingTime, withSpot } from './progress.ts';
import { isFixable } from './rows.ts';

const file = `parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 1s }
  api: { is: service, calls: db }
  db: { is: database, count: 2, failover: 10s }`;
const subject = { scenario: readShort(file, registry).scenario, registry };
const { terms, trials } = planWeakSpots(subject, { faults: ['crash'] });

const list = (isWatched: boolean) =>
  orderTrials(trials, terms, isWatched).map(({ failure, duration }) => `${failure.target} ${duration / SECOND}`);

test('for someone who watches, every failure has a short trial before any has a long one', () => {
  expect(list(true)).toEqual(['api 5', 'db-1 5', 'db-2 5', 'db-1 15', 'db-2 15']);
  expect(list(false)).toEqual(['api 5', 'db-1 15', 'db-2 15']);
});

test('the long trial replaces the preliminary one, whichever ends first, and only it gets fixes', () => {
  const ofPrimary = orderTrials(trials, terms, true).filter(({ failure }) => failure.target === 'db-1');
  const [short, long] = ofPrimary.map((trial) => tryFailure(subject, terms, trial));
  expect([short!, long!].map((spot) => [spot.forMs, isFixable(spot)])).toEqual([
    [5000, false],
    [15_000, true],
  ]);
  expect(listFinal(withSpot([], short!))).toEqual([]);
  expect(withSpot([short!], long!)).toEqual([long]);
  expect(withSpot([long!], short!)).toEqual([long]);
});

test('the time that remains follows the lengths of the trials', () => {
  const [first, ...others] = orderTrials(trials, terms, false);
  const remaining = new RemainingTime([first!, ...others], 1);
  expect(remaining.ms).toBeNull();
  remaining.add(first!, 900);
  expect(remaining.ms).toBeCloseTo(2 * 1900);
});
