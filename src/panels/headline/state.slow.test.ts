import { expect, test } from 'vitest';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { readShort } from '../../../workers/io/scenarios/short/yaml.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import { applySettings } from '../../../workers/io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../../../workers/protocols/registry.ts';
import { reportLive } from '../../../workers/core/tape/live-report.ts';
import { finish } from '../../../workers/dev/testing/small.ts';
import { run } from '../../../workers/dev/testing/run.ts';
import { happens } from '../../../workers/protocols/shared/scenarios/builder.ts';
import { translate } from '../../base/i18n/text.ts';
import { figuresOf } from './figures.ts';
import { describeState } from './state.ts';
import { computeTape, readStrip } from './testing/strip.ts';

/** The strip's state at a time, while the run is computed until a later one. */
function verdictAt(id: string | Scenario, seconds: number, computed = seconds): string {
  const scenario = typeof id === 'string' ? builtinScenarios.find((each) => each.id === id)! : id;
  const { state, detail } = readStrip(computeTape(scenario, computed * SECOND), seconds * SECOND);
  return `${state}: ${detail}`;
}

test('a run in which all is well has no line below its state', () => {
  expect(verdictAt('routing-abilene', 20)).toBe('Healthy: ');
});

test('an outage shows from its start, before any of its work has failed or is overdue', () => {
  expect(verdictAt('broker-dead-leader', 4.5)).toBe('Healthy: ');
  expect(verdictAt('broker-dead-leader', 4.5, 20)).toBe('Stalled: outage since 4.02 s');
});

test('a backlog within its deadline is neither called overdue, nor healthy because it is worked off later', () => {
  const text =
    'parts: { users: { is: clients, rate: 100/s, requests: 500, calls: api }, api: { is: service, work: 60ms } }';
  expect(verdictAt(readShort(text, registry).scenario, 3.5, 10)).toMatch(/^Falling behind, \d+ of \d+ newly delayed/);
});

test('the counts of the last second are the differences of the whole run’s, also in a growing queue', () => {
  const text = `parts:
  users: { is: clients, rate: 120/s, calls: api }
  api: { is: service, workers: 4, work: 40ms }`;
  const { scenario } = readShort(text, registry);
  const [before, now] = [7 * SECOND, 8 * SECOND].map((time) => {
    const { folds, world } = run(scenario, time).kernel;
    return folds.headline(world, time)!;
  });
  const rise = (count: 'done' | 'late' | 'overdue') => now![count] - before![count];
  expect(verdictAt(scenario, 8)).toContain(
    `${rise('late')} of ${rise('done') + rise('overdue')} done late, ${rise('overdue')} more delayed`,
  );
});

test('a system without requests is not idle while its messages wait for a dead broker', () => {
  const text = `parts:
  users: { is: clients, rate: 20/s, requests: 60, calls: api }
  api: { is: service, steps: [{ publish: bus }] }
  bus: { is: rabbitmq }
  mail: { is: service, consumes: bus, workers: 1, work: 100ms }
events: [{ at: 1s, crash: bus }]`;
  expect(verdictAt(readShort(text, registry).scenario, 6, 8)).toMatch(/^mail is stalled/);
});

test('a moment before the crash is not in trouble, although the only transaction will hang', () => {
  expect(verdictAt('commit-blocked', 0.048, 2)).toMatch(/^1 unfinished: no outcome yet/);
});

test('servers in their first election say that they have no leader', () => {
  expect(verdictAt('raft-split-vote', 0.5)).toBe('Idle: no leader with a majority');
});

test('a replica that is recovering gives the primary no majority', () => {
  const amnesia = builtinScenarios.find(({ id }) => id === 'paxos-amnesia')!;
  const interventions = amnesia.interventions.toSpliced(
    1,
    0,
    happens('second', 0.47 * SECOND, { kind: 'crash', node: 'S2' }),
  );
  const { folds, world } = run({ ...amnesia, interventions }, SECOND).kernel;
  expect(folds.headline(world, SECOND)).toMatchObject({ state: 'stalled', since: 0.47 * SECOND });
});

test('programs that queue for a held lock have not finished their work', () => {
  const stateAt = (id: string, time: number) => {
    const { folds, world } = run(
      builtinScenarios.find((each) => each.id === id)!,
      time,
    ).kernel;
    return folds.headline(world, time)!.state;
  };
  expect(stateAt('coordination-lock', 5.5 * SECOND)).toBe('healthy');
  expect(stateAt('coordination-zookeeper-stop', 4.5 * SECOND)).toBe('healthy');
});

test('nodes that have decided differently await no outcome', () => {
  const split = builtinScenarios.find(({ id }) => id === 'commit-split')!;
  const cuts = ['TM-R3', 'R1-R3', 'R2-R3'].map((link) => ({ link }));
  const interventions = [happens('cut', 0.057 * SECOND, { kind: 'partition', cuts })];
  const detailAt = (time: number): string => {
    const { folds, world } = run({ ...split, interventions }, time).kernel;
    return describeState(folds.report(world, time)!, false, translate).detail;
  };
  expect(detailAt(0.1 * SECOND)).toMatch(/^no outcome yet/);
  expect(detailAt(SECOND)).toBe('no outcome that all know');
});

test('a run that loses confirmed writes says so', () => {
  expect(verdictAt('application-two-primaries', 6)).toMatch(/^Rule broken/);
});

test('while nothing is done, the waits of overdue work are not shown as delays', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'application-sensor-fleet')!;
  const { folds, world } = run(scenario, 18 * SECOND).kernel;
  const reading = folds.headline(world, 18 * SECOND)!;
  expect(reading).toMatchObject({ state: 'failing', recent: { done: 0 } });
  const [delay] = figuresOf(folds.subject, [], translate);
  expect(delay!.shown(reading)).toEqual({ number: 'none done', unit: '' });
});

test('the throughput so far counts the pause since the last message', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'message-receipt')!;
  const { folds, world } = run(scenario, 0.4 * SECOND).kernel;
  const [, throughput] = figuresOf(folds.subject, [], translate);
  expect(throughput!.formula(folds.headline(world, 0.4 * SECOND)!)).toMatch(/=\s2\.5\s/u);
});

test('throughput is 0 as soon as the last probe has arrived after a cut, and has no rate just after the outage', () => {
  const abilene = builtinScenarios.find(({ id }) => id === 'routing-abilene')!;
  const interventions = [happens('cut', 10.35 * SECOND, { kind: 'cut', link: 'DNVR-KSCY' })];
  const tape = computeTape({ ...abilene, interventions }, 13 * SECOND);
  expect(readStrip(tape, 10.387 * SECOND)).toMatchObject({ state: 'Stalled', throughput: '0', reliability: '0%' });
  const { to } = tape.index(0, false).outages![0]!;
  expect(readStrip(tape, to! + 1000)).toMatchObject({ state: 'Healthy', throughput: '–', reliability: '100%' });
});

test('a stalled consumer is named beside the figures of clients that are served', () => {
  const text = `
    parts:
      users: { is: clients, rate: 20/s, calls: api }
      api: { is: service, publishes: bus }
      bus: { is: rabbitmq }
      billing: { is: service, consumes: bus }
    events: [{ at: 2s, crash: billing }]`;
  const strip = readStrip(computeTape(readShort(text, registry).scenario, 5 * SECOND), 4 * SECOND);
  expect(strip).toMatchObject({ state: 'billing is stalled', reliability: '100%', period: 'last 1 s' });
});

test('a silence late in an outage is no stall until it has lasted for half of it, as in `run`', () => {
  const usual = builtinScenarios.find(({ id }) => id === 'system-checkout')!;
  const interventions = [happens('own', 3 * SECOND, { kind: 'crash', node: 'db' })];
  const tape = computeTape({ ...usual, interventions }, 10 * SECOND);
  expect(readStrip(tape, 4.7 * SECOND)).toMatchObject({ state: expect.stringMatching(/^Failing/), period: 'last 1 s' });
  expect(readStrip(tape, 8 * SECOND).state).toBe('Stalled');
});

test('a stall is not dated by the earlier outage of a consumer', () => {
  const text = `
    parts:
      users: { is: clients, rate: 5/s, calls: api }
      api: { is: service, publishes: bus }
      bus: { is: rabbitmq }
      billing: { is: service, consumes: bus }
    events: [{ at: 1s, crash: billing }, { at: 8s, pause: api }]`;
  const tape = computeTape(readShort(text, registry).scenario, 12 * SECOND);
  expect(readStrip(tape, 7.5 * SECOND).detail).toMatch(/^outage since 1\./);
  expect(readStrip(tape, 10 * SECOND)).toMatchObject({ state: 'Stalled', detail: 'outage ongoing' });
});

test('an outage of one group of clients among others is named after it', () => {
  const text = `
    parts:
      shoppers: { is: clients, rate: 60/s, calls: web }
      staff: { is: clients, rate: 8/s, calls: admin }
      web: { is: service }
      admin: { is: service }
    events: [{ at: 2s, crash: admin }, { at: 5s, crash: web }]`;
  const tape = computeTape(readShort(text, registry).scenario, 8 * SECOND);
  expect(readStrip(tape, 4 * SECOND).detail).toBe('staff is stalled');
  expect(readStrip(tape, 7 * SECOND).detail).toMatch(/^outage/);
});

const withConsumer = (api: string, events: string) => `
  parts:
    users: { is: clients, rate: 50/s, calls: api }
    api: { is: service, publishes: bus, ${api} }
    bus: { is: rabbitmq }
    billing: { is: service, consumes: bus }
  events: ${events}`;

test('a stall is not dated by the outage that another fault has begun just before', () => {
  const text = withConsumer('', '[{ at: 2s, crash: billing }, { at: 2.8s, pause: api }]');
  const tape = computeTape(readShort(text, registry).scenario, 7 * SECOND);
  expect(readStrip(tape, 6 * SECOND)).toMatchObject({ state: 'Stalled', detail: 'outage ongoing' });
});

test('stray failures of the clients are not dated by the outage of a consumer', () => {
  const text = withConsumer('errors: 1%', '[{ at: 1s, crash: billing }]');
  const tape = computeTape(readShort(text, registry).scenario, 9 * SECOND);
  const strips = [4, 5, 6, 7, 8].map((seconds) => readStrip(tape, seconds * SECOND));
  expect(strips.find(({ state }) => state.endsWith('failed'))?.detail).toBe('billing is stalled');
});

test('a long backlog at one server of four does not become the median of the last second', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-unequal')!;
  const { folds, world } = run(scenario, 20 * SECOND).kernel;
  const { delayP50Ms, delayP99Ms } = folds.headline(world)!.recent;
  expect(delayP50Ms).toBeLessThan(500);
  expect(delayP99Ms).toBeGreaterThan(5000);
});

test.each([
  ['message-cancellation', 0.085, /^Idle: $/],
  ['broker-poison', 6, /^Idle: 1 failed earlier$/],
  ['broker-topic-exchange', 7, /^36 unfinished: $/],
  ['routing-flapping-link', 30, /^Healthy: outage until 26.002 s$/],
  ['application-layers', 12.5, /^Healthy: $/],
  ['commit-three-phase', 2, /^Idle: 1 failed earlier$/],
  ['application-sensor-fleet', 16, /^Stalled: a rule is broken$/],
  ['system-metastable', 6, /^Stalled: outage since 3.196 s$/],
])('%s at %d s: the state tells what the figures beside it show', (id, seconds, verdict) => {
  expect(verdictAt(id, seconds)).toMatch(verdict);
});

test('the delay names its period', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-unequal')!;
  const periodAt = (time: number): string => {
    const { folds, world } = run(scenario, time).kernel;
    return figuresOf(folds.subject, [folds.headline(world, time)!], translate)[0]!.period.replaceAll(/\s/gu, ' ');
  };
  expect(periodAt(0.2 * SECOND)).toBe('since the start');
  expect(periodAt(20 * SECOND)).toBe('last 1 s');
});

test('a leader regains its majority as soon as it removes a voter that it cannot reach', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'raft-bug-2015')!;
  const { folds, world } = run(
    applySettings(scenario, { bugs: ['change-before-own-commit'] }, registry),
    2 * SECOND,
  ).kernel;
  expect(folds.report(world, 2 * SECOND)!.headline.agreement).toMatchObject({ value: 'S2', since: 1.6 * SECOND });
});

test('an entry that is committed after all, as broken rules allow, has not failed', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'raft-figure-8')!;
  const { folds, world } = run(applySettings(scenario, { bugs: ['commit-old-terms'] }, registry), 3 * SECOND).kernel;
  expect(folds.headline(world, 3 * SECOND)).toMatchObject({ done: 2, failed: 0 });
});

test('messages that move to another group are not offered anew', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'broker-zeromq-linger')!;
  const headlineAt = (time: number) => {
    const { folds, world } = run(scenario, time).kernel;
    return folds.headline(world, time)!;
  };
  const [before, after] = [headlineAt(1.4 * SECOND), headlineAt(2.375 * SECOND)];
  expect(after.recent.offered).toBe(after.offered - before.offered);
});

test('an outage that is over before its first request times out is not denied', () => {
  expect(verdictAt('balance-losing-a-server', 1.3, 4)).toBe('Healthy: outage until 1.282 s');
});

test('clients that wait for a lock have no request open, so no silence is timed', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'coordination-session')!;
  const { folds, world } = run(scenario, 7 * SECOND).kernel;
  const reading = folds.headline(world, 7 * SECOND)!;
  expect(reading.state).toBe('stalled');
  expect(figuresOf(folds.subject, [reading], translate)[0]!.shown(reading)).toBeNull();
});

test('a run is not healthy while earlier work is delayed', () => {
  const usual = builtinScenarios.find(({ id }) => id === 'broker-work-queue')!;
  const interventions = [...usual.interventions, happens('own', 2005e6, { kind: 'pause', node: 'w2' })];
  const inTime = interventions.toSorted((a, b) => a.at.time - b.at.time);
  expect(verdictAt({ ...usual, interventions: inTime }, 9.12, 20)).toMatch(/^\d+ delayed in all: $/);
});

test('the failures of an async callee stand below the state of its callers’ clients', () => {
  const system = `
parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, steps: [{ call: mail, async: true }] }
  mail: { is: service }
events: [{ at: 3s, crash: mail }]
until: 8s`;
  expect(verdictAt(readShort(system, registry).scenario, 6)).toMatch(/^Healthy: mail: \d+ failed$/);
});

test('responses that have left a balancer are not lost in its crash', () => {
  const usual = builtinScenarios.find(({ id }) => id === 'balance')!;
  const interventions = [happens('own', 175e6, { kind: 'crash', node: 'LB' })];
  const { head } = computeTape({ ...usual, interventions }, 175e6);
  expect(head.folds.headline(head.world)).toMatchObject({ failed: 5, pending: 2 });
});

function withActions(id: string, ...actions: [seconds: number, action: Parameters<typeof happens>[2]][]): Scenario {
  const interventions = actions.map(([seconds, action], at) => happens(`own-${at}`, seconds * SECOND, action));
  return { ...builtinScenarios.find((each) => each.id === id)!, interventions };
}

test('a write that a user sends to a follower counts as failed', () => {
  const request = { kind: 'propose', data: 'x' };
  const scenario = withActions('raft-wrong-side', [3.25, { kind: 'request', node: 'S2', process: 'raft', request }]);
  expect(verdictAt(scenario, 3.375, 5)).toBe('1 of 3 failed: ');
});

test('Multi-Paxos is not stalled for ever by the entries of a former leader', () => {
  const scenario = withActions('paxos-multi', [0.625, { kind: 'pause', node: 'S1', for: 0.5 * SECOND }]);
  expect(verdictAt(scenario, 4, 5)).toMatch(/^Idle/);
});

test('an outage is not said to be over because the traffic has ended', () => {
  const text = `parts: { users: { is: clients, rate: 20/s, requests: 60, calls: api }, api: { is: service } }
events: [{ at: 1s, crash: api }]`;
  expect(verdictAt(readShort(text, registry).scenario, 6, 8)).toMatch(/^Idle: \d+ failed earlier$/);
});

test('the first failure of an outage has the reliability that its counts give', () => {
  const tape = computeTape(withActions('balance', [0.125, { kind: 'crash', node: 'S2' }]), 2 * SECOND);
  const { from } = tape.index(0, false).outages![0]!;
  expect(readStrip(tape, from)).toMatchObject({ reliability: '0%', state: 'Failing, 1 of 1 failed' });
});

test('a dead subscriber’s losses do not give way to "Healthy" because the publishing ends', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'broker-slow-subscriber')!;
  const crash = {
    id: 'own',
    at: { time: 3 * SECOND, done: 0, order: 0 },
    do: { kind: 'crash', node: 'phone' },
  } as const;
  expect(verdictAt({ ...scenario, interventions: [crash] }, 10.1, 20)).toMatch(/^\d+ of \d+ failed/);
});

test('the delay is that of the work which the reliability counts, and not the wait of a client that has long hung', () => {
  const lock = builtinScenarios.find(({ id }) => id === 'coordination-lock')!;
  const frozen = { ...lock, interventions: [happens('pause', 7244e6, { kind: 'pause', node: 'B' })] };
  const tape = computeTape(frozen, 60 * SECOND);
  const { recent } = finish(
    reportLive(tape, finish(tape.kernelAt(finish(tape.locate(60 * SECOND)) + 1))!, 60 * SECOND),
  ).headline;
  expect(recent.reliability).toBe(1);
  expect(recent.delayP99Ms).toBeLessThan(1000);
});
