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
import { computeTape, readStrip } from './testing/strip.ts';

/** The strip's state at a time, while the run is computed until a later one. */
function verdictAt(id: string | Scenario, seconds: number, computed = seconds): string {
  const scenario = typeof id === 'string' ? builtinScenarios.find((each) => each.id === id)! : id;
  return readStrip(computeTape(scenario, computed * SECOND), seconds * SECOND).state;
}

test('a backlog within its deadline is neither called overdue, nor healthy because it is worked off later', () => {
  const text =
    'parts: { users: { is: clients, rate: 100/s, requests: 500, calls: api }, api: { is: service, work: 60ms } }';
  expect(verdictAt(readShort(text, registry).scenario, 3.5, 10)).toMatch(/^\d+ waiting$/);
});

test.each([4, 6, 8])('at %i s the state has the differences of the whole run’s counts', (seconds) => {
  const text = `parts:
  users: { is: clients, rate: 120/s, calls: api }
  api: { is: service, errors: 5% }`;
  const { scenario } = readShort(text, registry);
  const [before, now] = [(seconds - 1) * SECOND, seconds * SECOND].map((time) => {
    const { folds, world } = run(scenario, time).kernel;
    return folds.headline(world, time)!;
  });
  const rise = (count: 'done' | 'failed') => now![count] - before![count];
  expect(verdictAt(scenario, seconds)).toBe(`${rise('failed')} of ${rise('done') + rise('failed')} failed`);
});

test('a system without requests is not idle while its messages wait for a dead broker', () => {
  const text = `parts:
  users: { is: clients, rate: 20/s, requests: 60, calls: api }
  api: { is: service, steps: [{ publish: bus }] }
  bus: { is: rabbitmq }
  mail: { is: service, consumes: bus, workers: 1, work: 100ms }
events: [{ at: 1s, crash: bus }]`;
  expect(verdictAt(readShort(text, registry).scenario, 6, 8)).toMatch(/^mail: \d+ waiting$/);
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

test('a run that loses confirmed writes says so', () => {
  expect(verdictAt('application-two-primaries', 6)).toMatch(/^Rule broken/);
});

test('while nothing is done, the waits of overdue work are not shown as delays', () => {
  const text = `parts: { users: { is: clients, rate: 50/s, calls: api }, api: service }
events: [{ at: 1s, pause: api }]`;
  const tape = computeTape(readShort(text, registry).scenario, 4 * SECOND);
  expect(readStrip(tape, 4 * SECOND)).toMatchObject({ delay: 'none done', throughput: '0', reliability: '0%' });
});

test('the throughput so far counts the pause since the last message', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'message-receipt')!;
  const { folds, world } = run(scenario, 0.4 * SECOND).kernel;
  const [, throughput] = figuresOf(folds.subject, [], translate);
  expect(throughput!.formula(folds.headline(world, 0.4 * SECOND)!)).toMatch(/=\s2\.5\s/u);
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
  expect(strip).toMatchObject({
    state: expect.stringMatching(/^billing: \d+ waiting$/),
    reliability: '100%',
    period: 'last 1 s',
  });
});

test('a long backlog at one server of four does not become the median of the last second', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-unequal')!;
  const { folds, world } = run(scenario, 20 * SECOND).kernel;
  const { delayP50Ms, delayP99Ms } = folds.headline(world)!.recent;
  expect(delayP50Ms).toBeLessThan(500);
  expect(delayP99Ms).toBeGreaterThan(5000);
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

test('a run is not healthy while earlier work is overdue', () => {
  const usual = builtinScenarios.find(({ id }) => id === 'broker-work-queue')!;
  const interventions = [...usual.interventions, happens('own', 2005e6, { kind: 'pause', node: 'w2' })];
  const inTime = interventions.toSorted((a, b) => a.at.time - b.at.time);
  expect(verdictAt({ ...usual, interventions: inTime }, 9.12, 20)).toMatch(/^\d+ waiting$/);
});

test('the failures of an async callee are the state while its callers’ clients are served', () => {
  const system = `
parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, steps: [{ call: mail, async: true }] }
  mail: { is: service }
events: [{ at: 3s, crash: mail }]
until: 8s`;
  expect(verdictAt(readShort(system, registry).scenario, 6)).toMatch(/^mail: \d+ of \d+ failed$/);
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
  expect(verdictAt(scenario, 3.375, 5)).toEqual(expect.stringMatching(/^1 of \d+ failed$/));
});

test('Multi-Paxos is not stalled for ever by the entries of a former leader', () => {
  const scenario = withActions('paxos-multi', [0.625, { kind: 'pause', node: 'S1', for: 0.5 * SECOND }]);
  expect(verdictAt(scenario, 4, 5)).toMatch(/^Idle/);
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
