// A check that the settings leave nothing to judge is off, and the page does not say that it holds.
import { expect, test } from 'vitest';
import type { AddressedIntervention } from '../core/model/intervention.ts';
import { SECOND } from '../core/model/time.ts';
import { KeyframeStore } from '../core/tape/keyframes.ts';
import { Tape } from '../core/tape/tape.ts';
import type { JsonObject } from '../core/util/json.ts';
import { setupOf } from '../dev/testing/small.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { builtinScenarios, registry } from './registry.ts';
import { at } from '../dev/testing/run.ts';

function indexOf(id: string, set: JsonObject, interventions: readonly AddressedIntervention[] = [], until = SECOND) {
  const scenario = builtinScenarios.find((each) => each.id === id)!;
  const setup = setupOf(applySettings(scenario, { set }, registry), registry, [
    ...scenario.interventions,
    ...interventions,
  ]);
  const tape = Tape.start(setup, new KeyframeStore());
  while (tape.advance(until));
  return tape.index(0, false);
}

test.each([
  ['broker-exactly-once', 'kafka.once', { 'transactional.id': 'billing' }],
  ['broker-stuck-request', 'zeromq.filter', { pattern: 'PUB/SUB' }],
  ['broker-mqtt-pipeline', 'broker.kept', { acknowledges: 'handled' }],
  ['message-causal-order', 'patterns.causal', { order: 'causal' }],
  ['coordination-service-gone', 'consul.consistent', { mode: 'consistent' }],
])('in %s, %s is off unless %o is set', (id, check, set) => {
  const offFrom = (settings: JsonObject) =>
    indexOf(id, settings).invariants.find(({ name }) => name === check)!.offFrom;
  expect([offFrom({}), offFrom(set)]).toEqual([-1, undefined]);
});

test.each([
  ['broker-prefetch', 'rabbitmq.prefetch', { prefetch: 1 }],
  ['broker-rabbitmq-pipeline', 'rabbitmq.requeued-first', { acknowledge: 'after-confirm' }],
  ['broker-kafka-rolling-restart', 'kafka.high-watermark', { 'controlled.shutdown.enable': true }],
])('in %s, the case of %s does not occur unless %o is set', (id, check, set) => {
  const isUntried = (settings: JsonObject) =>
    indexOf(id, settings, [], 4 * SECOND).invariants.find(({ name }) => name === check)!.isUntried;
  expect([isUntried({}), isUntried(set)]).toEqual([true, undefined]);
});

test('that a leader has the entries of earlier terms is judged from the second leader on', () => {
  const isUntried = (until: number) =>
    indexOf('raft-leader-crash', {}, [], until).invariants.find(({ name }) => name === 'raft.leader-completeness')!
      .isUntried;
  expect([isUntried(SECOND), isUntried(3 * SECOND)]).toEqual([true, undefined]);
});

test.each([
  ['paxos-round', []],
  ['paxos-two-proposers', ['paxos.agreement', 'paxos.chosen-stays']],
  ['paxos-view-change', []],
  ['paxos-amnesia', ['viewstamped.committed-kept']],
  ['commit-two-phase', []],
  ['commit-refused', ['commit.all-voted']],
  ['commit-blocked', ['commit.atomic', 'commit.all-voted', 'commit.irrevocable', 'commit.informed']],
])('in %s, the checks with nothing to judge are %o', (id, untried) => {
  const { invariants } = indexOf(id, {}, [], 2 * SECOND);
  expect(invariants.filter(({ isUntried }) => isUntried).map(({ name }) => name)).toEqual(untried);
});

test('a check that is switched off during a run is off from that event', () => {
  const change = at(SECOND / 2, { kind: 'configure', process: 'patterns', set: { order: 'none' } });
  const { invariants, marks } = indexOf('message-causal-order', { order: 'causal' }, [change]);
  const { event } = marks.find((mark) => mark.do?.kind === 'configure')!;
  expect(invariants).toContainEqual(expect.objectContaining({ name: 'patterns.causal', offFrom: event }));
});

test('a change of another setting does not switch a check on until then', () => {
  const { invariants } = indexOf('coordination-old-read', {});
  expect(invariants).toContainEqual(expect.objectContaining({ name: 'zookeeper.lock', offFrom: -1 }));
});

test('a check that is off, on and off again is on in between, whatever is set later', () => {
  const changes = ['causal', 'none', 'fifo'].map((order, place) => ({
    ...at(((place + 1) * SECOND) / 10, { kind: 'configure', process: 'patterns', set: { order } }),
    id: order,
  }));
  const { invariants, marks } = indexOf('message-causal-order', {}, changes);
  const [on, off] = marks.filter((mark) => mark.do?.kind === 'configure').map(({ event }) => event);
  expect(invariants).toContainEqual(
    expect.objectContaining({ name: 'patterns.causal', offDuring: [[-1, on]], offFrom: off }),
  );
});
