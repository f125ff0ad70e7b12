import { expect, test } from 'vitest';
import { judgedBy } from '../../../workers/core/model/headline.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { readShort } from '../../../workers/io/scenarios/short/yaml.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import { applySettings } from '../../../workers/io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../../../workers/protocols/registry.ts';
import { continueRun, run } from '../../../workers/dev/testing/run.ts';
import { happens } from '../../../workers/protocols/shared/scenarios/builder.ts';
import { translate } from '../../base/i18n/text.ts';
import { figuresOf } from './figures.ts';
import { stateDetail } from './state.ts';

/** The strip's state at a time, while the run is computed until a later one. */
function verdictAt(id: string | Scenario, seconds: number, computed = seconds): string {
  const { kernel } = run(
    typeof id === 'string' ? builtinScenarios.find((scenario) => scenario.id === id)! : id,
    seconds * SECOND,
  );
  const { folds, world } = kernel;
  const report = folds.report(world, seconds * SECOND)!;
  const hasErrors = world.violations.length + world.losses.length > 0;
  continueRun(kernel, computed * SECOND);
  const judged = judgedBy(report, folds.report(world, computed * SECOND)!);
  return `${judged.headline.state}: ${stateDetail(judged, hasErrors, translate)}`.replaceAll(/\s/gu, ' ');
}

test('a run in which all is well has no line below its state', () => {
  expect(verdictAt('routing-abilene', 20)).toBe('healthy: ');
});

test('an outage shows from its start, before any of its work has failed or is overdue', () => {
  expect(verdictAt('broker-dead-leader', 4.5)).toBe('healthy: ');
  expect(verdictAt('broker-dead-leader', 4.5, 20)).toBe('stalled: outage since 4.02 s');
});

test('a backlog that is counted as overdue is not called healthy because it is worked off later', () => {
  const text =
    'parts: { users: { is: clients, rate: 100/s, requests: 500, calls: api }, api: { is: service, work: 60ms } }';
  expect(verdictAt(readShort(text, registry).scenario, 4.5, 10)).toMatch(/^falling-behind: \d+ overdue$/);
});

test('a moment before the crash is not in trouble, although the only transaction will hang', () => {
  expect(verdictAt('commit-blocked', 0.048, 2)).toMatch(/^idle: no outcome yet/);
});

test('servers in their first election say that they have no leader', () => {
  expect(verdictAt('raft-split-vote', 0.5)).toBe('idle: no leader with a majority');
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
  expect(verdictAt('coordination-lock', 5.5)).toBe('healthy: ');
  expect(verdictAt('coordination-zookeeper-stop', 4.5)).toBe('healthy: ');
});

test('nodes that have decided differently await no outcome', () => {
  const split = builtinScenarios.find(({ id }) => id === 'commit-split')!;
  const cuts = ['TM-R3', 'R1-R3', 'R2-R3'].map((link) => ({ link }));
  const interventions = [happens('cut', 0.057 * SECOND, { kind: 'partition', cuts })];
  const detailAt = (time: number): string => {
    const { folds, world } = run({ ...split, interventions }, time).kernel;
    return stateDetail(folds.report(world, time)!, false, translate);
  };
  expect(detailAt(0.1 * SECOND)).toMatch(/^no outcome yet/);
  expect(detailAt(SECOND)).toBe('no outcome that all know');
});

test('a run that loses confirmed writes says so', () => {
  expect(verdictAt('application-two-primaries', 6)).toMatch(/^healthy: a rule is broken/);
});

test('while nothing is done, the waits of overdue work are not shown as delays', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'application-sensor-fleet')!;
  const { folds, world } = run(scenario, 18 * SECOND).kernel;
  const reading = folds.headline(world, 18 * SECOND)!;
  expect(reading).toMatchObject({ state: 'failing', recent: { done: 0 } });
  const [delay] = figuresOf(folds.subject, [], translate);
  expect(delay!.shown(reading)).toEqual({ number: expect.stringMatching(/^stuck 1\.\d+\ss$/u), unit: '' });
});

test('the throughput so far counts the pause since the last message', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'message-receipt')!;
  const { folds, world } = run(scenario, 0.4 * SECOND).kernel;
  const [, throughput] = figuresOf(folds.subject, [], translate);
  expect(throughput!.formula(folds.headline(world, 0.4 * SECOND)!)).toMatch(/=\s2\.5\s/u);
});

test('no throughput is shown while nothing is done and nothing is wrong', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'broker-retained')!;
  const { folds, world } = run(scenario, 3 * SECOND).kernel;
  const reading = folds.headline(world, 3 * SECOND)!;
  const [, throughput] = figuresOf(folds.subject, [], translate);
  expect(reading).toMatchObject({ done: 1, recent: { done: 0 } });
  expect(throughput!.shown(reading)).toBeNull();
  expect(throughput!.shown({ ...reading, state: 'stalled' })).toMatchObject({ number: '0' });
});

test('a long backlog at one server of four does not become the median of the last second', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-unequal')!;
  const { folds, world } = run(scenario, 20 * SECOND).kernel;
  const { delayP50Ms, delayP99Ms } = folds.headline(world)!.recent;
  expect(delayP50Ms).toBeLessThan(500);
  expect(delayP99Ms).toBeGreaterThan(5000);
});

test.each([
  ['message-cancellation', 0.085, /^idle: $/],
  ['broker-poison', 6, /^idle: 1 failed$/],
  ['broker-topic-exchange', 7, /^idle: 36 pending$/],
  ['routing-flapping-link', 30, /^healthy: outage until 26 s$/],
  ['application-layers', 5, /^healthy: $/],
  ['commit-three-phase', 2, /^healthy: 1 failed$/],
  ['application-sensor-fleet', 16, /^failing: a rule is broken$/],
  ['system-metastable', 6, /^stalled: outage since 3.2 s$/],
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
  expect(periodAt(20 * SECOND)).toBe('last ~1 s');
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
  expect(verdictAt('balance-losing-a-server', 1.3, 4)).toBe('healthy: outage until 1.28 s');
});

test('clients that wait for a lock have no request open, so no silence is timed', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'coordination-session')!;
  const { folds, world } = run(scenario, 7 * SECOND).kernel;
  const reading = folds.headline(world, 7 * SECOND)!;
  expect(reading.state).toBe('stalled');
  expect(figuresOf(folds.subject, [reading], translate)[0]!.shown(reading)).toBeNull();
});
