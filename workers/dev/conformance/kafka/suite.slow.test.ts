// `fidelity.slow.test.ts` leaves these suites out of its sample. The experiments are quick enough to replay.
import { expect, test } from 'vitest';
import { readFixture } from '../fixtures.ts';
import { judge } from '../suite.ts';
import { scenarioOf, type WrittenCase } from './cases.ts';
import { figuresOf, type KafkaFigures } from './figures.ts';
import { playOnModel } from './simulate.ts';
import { experimentsSuite, kafkaSuite, type KafkaResult } from './suite.ts';

test.each(readFixture(experimentsSuite.name).observations)('as on a real cluster: $case.name', (observation) => {
  expect(judge(experimentsSuite, observation).differences).toEqual([]);
});

const recorded = (wanted: number) => readFixture(kafkaSuite.name).observations.find(({ seed }) => seed === wanted)!;

test.each([
  ['a consumer that gives up its coordinator keeps its metadata, and waits for the old leader', 3056],
  ['a coordinator that cannot write tells nobody of a rebalance', 3034],
  ['a coordinator’s error may come before the timeout, and leaves the consumer with the old leader', 4026],
  ['the session of a stopped broker counts from the heartbeat that released it', 5001],
])('%s', (_title, seed) => {
  expect(judge(kafkaSuite, recorded(seed)).differences).toEqual([]);
});

/** Runs of a recorded case, with other events or durations. */
function runsOf(seed: number, runs: number, change: Partial<WrittenCase>): KafkaFigures[] {
  const { case: given, real } = recorded(seed);
  const scenario = scenarioOf({ ...(given as WrittenCase), ...change });
  const { durations } = real as KafkaResult;
  return Array.from({ length: runs }, (_item, at) => figuresOf(scenario, playOnModel(scenario, durations, at + 1)));
}

test('with acks=0 a broker that hangs before it dies loses a record, and sometimes the backlog when it returns', () => {
  const events = [
    { at: '7819ms', for: '1938ms', crash: ['b2'] },
    { at: '7757ms', pause: ['b2'] },
  ];
  const lost = runsOf(4038, 4, { events, until: '18s' }).map(({ groups }) => groups['billing']!.missed);
  // Real repeats of the case lost 1 without the backlog, and 14 to 18 with it.
  expect(Math.min(...lost)).toBe(1);
  expect(Math.max(...lost)).toBeGreaterThanOrEqual(14);
});

test('a member that is removed again while it rejoins ends with an exception', () => {
  const runs = runsOf(3022, 4, { events: [{ at: '6014ms', for: '17s', pause: ['b2'] }], until: '26s' });
  const errors = runs.flatMap(({ consumers }) => Object.values(consumers).map(({ error }) => error));
  expect(errors).toContain('UnknownMemberIdException');
});
