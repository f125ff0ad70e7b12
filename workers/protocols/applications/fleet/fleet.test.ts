// What buffer and batch cost an alarm. Each rule that can be turned off is missed by a check.
import { expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { run } from '../../../dev/testing/run.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { fleetBroker, sensorFleet } from '../scenarios/fleet.ts';
import type { GatewayState, LogState } from './state.ts';

type Run = ReturnType<typeof run>;

const ran = (set: JsonObject, until = sensorFleet.horizon): Run =>
  run(applySettings(sensorFleet, { set }, registry), until);
const late = ({ kernel }: Run): number =>
  kernel.world.losses.filter(({ invariant }) => invariant === 'fleet.in-time').length;
const gateway = ({ kernel }: Run): GatewayState => kernel.worldView.state('port', 'fleet') as GatewayState;

test('an alarm that waits for its batch is late; one that does not is late only while the line is cut', () => {
  expect(late(ran({ alarmsFirst: false }, 10 * SECOND))).toBeGreaterThan(0);
  expect(late(ran({ alarmsFirst: true }, 10 * SECOND))).toBe(0);
  expect(late(ran({ alarmsFirst: true }))).toBeGreaterThan(0);
});

test('a buffer that is too small for ten seconds without a line loses readings', () => {
  expect(gateway(ran({ buffer: 600 })).dropped).toBeGreaterThan(0);
  expect(gateway(ran({ buffer: 2000 })).dropped).toBe(0);
});

test('a batch whose time has run out during a short cut leaves with the next answer, and does not wait to be full', () => {
  const interventions = [
    happens('cut', 10 * SECOND, { kind: 'cut', link: 'port-log' }),
    happens('back', 13 * SECOND, { kind: 'restore', link: 'port-log' }),
  ];
  expect(gateway(run({ ...sensorFleet, interventions }, 13 * SECOND)).waiting).toBeGreaterThan(200);
  expect(gateway(run({ ...sensorFleet, interventions }, 14.5 * SECOND)).waiting).toBeLessThan(200);
});

test('a tenth of what sensors send is heard by nobody', () => {
  const done = ran({ radioLoss: 0.1, buffer: 2000 });
  const { readings } = (done.kernel.worldView.state('log', 'fleet') as LogState).from['hill']!;
  // 1,000 sensors report every 10 s, for 40 s: 3,600 of 4,000 on average, with a standard deviation of 19; the last
  // batch is under way.
  expect(readings).toBeGreaterThan(3300);
  expect(readings).toBeLessThan(3700);
});

test.each([
  ['batch-twice', 'fleet.once'],
  ['sent-is-stored', 'fleet.kept'],
] as const)('without the rule %s, a hunt finds %s broken', (bug, broken) => {
  const found = (bugs: readonly string[], seed: number): string | null => {
    const { outcome } = huntSeed({ scenario: { ...sensorFleet, bugs }, registry, faults: survivableFaults }, seed);
    return outcome.result === 'violation' ? outcome.invariant : null;
  };
  const seed = Array.from({ length: 20 }, (_seed, at) => at + 1).find((each) => found([bug], each) === broken);
  expect(seed).toBeDefined();
  expect(found([], seed!)).toBeNull();
});

test('above a broker, what the log missed comes when TCP tries again after the cut; nothing is stored twice', () => {
  const { kernel } = run(fleetBroker, 20 * SECOND);
  const times = kernel.world.losses.map(({ time }) => time);
  expect(times.length).toBeGreaterThan(0);
  for (const time of times) expect(time).toBeGreaterThan(14 * SECOND);
  expect(kernel.world.violations).toEqual([]);
});

test('a batch is timed from its first reading, so an outage lasts until the backlog is stored', () => {
  const { kernel } = run(fleetBroker, 20 * SECOND);
  const { headline, outages } = kernel.folds.report(kernel.world, 20 * SECOND)!;
  expect(headline.delayP50Ms).toBeGreaterThan(500);
  expect(outages).toHaveLength(1);
  expect(outages[0]!.to).toBeGreaterThanOrEqual(kernel.world.losses.at(-1)!.time);
});

test('a batch counts once, and not again as the messages in which a broker carries it', () => {
  const { kernel } = run(fleetBroker, 13 * SECOND);
  const { headline, groups, outages } = kernel.folds.report(kernel.world, 13 * SECOND)!;
  expect(groups.reduce((sum, { offered }) => sum + offered, 0)).toBe(headline.offered);
  expect(outages.map(({ overdue }) => overdue)).toEqual([headline.overdue]);
});

test('a longer linger set during the run raises the delay, and is no outage', () => {
  const longer = happens('linger', SECOND, { kind: 'configure', process: 'fleet', set: { linger: 5 * SECOND } });
  const { kernel } = run({ ...sensorFleet, interventions: [longer] }, 20 * SECOND);
  const { headline, outages } = kernel.folds.report(kernel.world, 20 * SECOND)!;
  expect(headline.delayP99Ms).toBeGreaterThan(4000);
  expect(outages).toEqual([]);
});
