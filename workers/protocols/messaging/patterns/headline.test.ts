import { expect, test } from 'vitest';
import type { AddressedIntervention, Intervention } from '../../../core/model/intervention.ts';
import { countMessages } from '../../../core/model/presentation/messages.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { isObject, type JsonObject } from '../../../core/util/json.ts';
import { builtinScenarios } from '../../registry.ts';
import { network, runTo } from './testing/network.ts';

function reportOf(links: readonly string[], config: JsonObject, interventions: AddressedIntervention[] = []) {
  const { kernel } = runTo(network(links, config, {}, { horizon: 2 * SECOND }), 2 * SECOND, interventions);
  return kernel.folds.report(kernel.world)!;
}

const at = (time: number, action: Intervention): AddressedIntervention => ({
  id: action.kind,
  at: { time: time * MILLISECOND, done: 0, order: 0 },
  do: action,
});

/** A message is there every millisecond, and a round trip with its handling takes nine. */
const stopAndWait = { senders: ['a'], receivers: ['b'], messages: 5, rate: 1000, handling: [7 * MILLISECOND] };

test('the delay includes the wait at a sender that may not send yet', () => {
  const { headline } = reportOf(['a-b'], stopAndWait);
  expect(headline).toMatchObject({ offered: 5, done: 5, delayMeanMs: (8 + 16 + 24 + 32 + 40) / 5 });
});

test('the account, the metrics and the charts compute one tally', () => {
  const { world, folds } = runTo(network(['a-b'], stopAndWait), SECOND).kernel;
  const tallies = world.folds.flatMap((value) => (isObject(value) && value['tally']) || []);
  expect(tallies[0]).toBe(folds.metricFold(world, 'messagesSent'));
});

test.each([
  ['at-most-once', 3],
  ['at-least-once', 0],
])('%s: a sender that restarts has lost %i unsent messages', (delivery, failed) => {
  const faults = [at(12, { kind: 'crash', node: 'a' }), at(30, { kind: 'restart', node: 'a' })];
  const { headline } = reportOf(['a-b'], { ...stopAndWait, delivery }, faults);
  expect(headline).toMatchObject({ offered: 5, done: 5 - failed, failed });
});

test('a sender that keeps sending into a cut is stalled: leaving its queue is no answer', () => {
  const config = { ...stopAndWait, messages: 0, rate: 50 };
  expect(reportOf(['a-b'], config, [at(200, { kind: 'cut', link: 'a-b' })]).headline.state).toBe('stalled');
});

test('at most once: what waits at a sender fails when the sender crashes', () => {
  const { headline } = reportOf(['a-b'], stopAndWait, [at(12, { kind: 'crash', node: 'a' })]);
  expect(headline).toMatchObject({ offered: 5, done: 2, failed: 3 });
});

test('at most once: what waits at a receiver fails when the receiver crashes', () => {
  const { headline } = reportOf(['a-b'], { ...stopAndWait, manner: 'asynchronous' }, [
    at(12, { kind: 'crash', node: 'b' }),
  ]);
  expect(headline).toMatchObject({ offered: 5, done: 1, failed: 4 });
});

test.each([
  [78, 'falling-behind'],
  [15, 'healthy'],
])('a subscriber that needs %i ms for a message every 20 ms is %s, whatever the others do', (takes, state) => {
  const { headline, groups } = reportOf(['p-a', 'p-b', 'p-c'], {
    pattern: 'publish-subscribe',
    manner: 'asynchronous',
    senders: ['p'],
    receivers: ['a', 'b', 'c'],
    rate: 50,
    handling: [10, 10, takes].map((time) => time * MILLISECOND),
    room: 100,
  });
  expect(groups.map((group) => group.state)).toEqual(['healthy', 'healthy', state]);
  expect(headline.state).toBe(state);
});

test('a message that was given up is lost with its last packet, and its sender’s row says so', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'message-delivery')!;
  const faults = [at(140, { kind: 'pause', node: 'bank' }), at(1140, { kind: 'resume', node: 'bank' })];
  const { folds, world, worldView } = runTo(scenario, 4 * SECOND, faults).kernel;
  const [sent, received] = folds.chartReading(world, worldView).messages!;
  expect(folds.report(world)!.headline.failed).toBe(countMessages(received!.ranges).lost);
  const lost = received!.ranges.find(({ cell }) => cell.state === 'lost')!;
  expect(sent!.ranges.find(({ to }) => to >= lost.from)!.cell.reason).toBe('abandoned');
});
