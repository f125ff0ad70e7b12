import { expect, test } from 'vitest';
import type { AddressedIntervention } from '../../../workers/core/model/intervention.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import { applySettings } from '../../../workers/io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../../../workers/protocols/registry.ts';
import { continueRun, run } from '../../../workers/protocols/routing/testing/run.ts';
import { happens } from '../../../workers/protocols/shared/scenarios/builder.ts';
import { translate } from '../../base/i18n/text.ts';
import { figuresOf } from './figures.ts';
import { groupVerdict, spanOf, verdictOf } from './state.ts';

/** The strip's state at a time, while the run is computed until a later one. */
function verdictAt(id: string, seconds: number, computed = seconds): string {
  const { kernel } = run(
    builtinScenarios.find((scenario) => scenario.id === id)!,
    seconds * SECOND,
  );
  const { folds, world } = kernel;
  const report = folds.report(world, seconds * SECOND)!;
  const hasErrors = world.violations.length + world.losses.length > 0;
  continueRun(kernel, computed * SECOND);
  const { outages } = folds.report(world, computed * SECOND)!;
  const { title, detail } = verdictOf(report, { outages, hasErrors }, folds.subject, translate);
  return `${title}: ${detail}`.replaceAll(/\s/gu, ' ');
}

test('routers without probes are neither healthy nor idle, and those with probes have a state', () => {
  expect(verdictAt('routing-count-to-infinity', 1)).toMatch(/^Not rated/);
  expect(verdictAt('routing-abilene', 20)).toBe('Healthy: no outage so far');
});

test('a moment within an outage in which nothing is overdue yet is told as hindsight', () => {
  expect(verdictAt('broker-consumer-protocol', 19.3, 24)).toBe(
    'Trouble building up: in hindsight, an outage from 1.67 s',
  );
});

test('a moment before the crash is not in trouble, although the only transaction will hang', () => {
  expect(verdictAt('commit-blocked', 0.048, 2)).toMatch(/^In progress/);
});

test('servers in their first election are not idle, although no work is offered', () => {
  expect(verdictAt('raft-split-vote', 0.5)).toBe('In progress: no leader backed by a majority since 0 s');
});

test('a replica that is recovering gives the primary no majority', () => {
  const amnesia = builtinScenarios.find(({ id }) => id === 'paxos-amnesia')!;
  const interventions = amnesia.interventions.toSpliced(
    1,
    0,
    happens('second', 0.47 * SECOND, { kind: 'crash', node: 'S2' }),
  );
  const { folds, world } = run({ ...amnesia, interventions }, SECOND).kernel;
  const { title, detail } = verdictOf(
    folds.report(world, SECOND)!,
    { outages: [], hasErrors: false },
    folds.subject,
    translate,
  );
  expect(`${title}: ${detail}`.replaceAll(/\s/gu, ' ')).toBe(
    'Stalled since 0.47 s: no leader backed by a majority since 0.47 s',
  );
});

test('a moment after an outage is not failing, although too little has been done since to prove it', () => {
  expect(verdictAt('coordination-old-leader', 13.3, 16)).toBe('Recovering: outage from 6.04 s to 13.2 s');
  expect(verdictAt('raft-lease', 8, 9)).not.toMatch(/^Recovering/);
});

test('a run recovers while its backlog drains in time, and not once nothing is left', () => {
  expect(verdictAt('broker-rabbitmq-pipeline', 4, 15)).toBe('Recovering: invoices: 4 failed');
  expect(verdictAt('broker-mqtt-shutdown', 17.3, 45)).toBe('Healthy: outage from 1.25 s to 12.6 s');
});

test('a broadcast storm is not over when its senders stop', () => {
  expect(verdictAt('message-storm', 1.5)).toBe('Last work failed: 129 failed · no work is offered now');
});

test('trouble does not build up in a lull of an outage that has already shown', () => {
  expect(verdictAt('broker-same-job', 9.5, 21)).toMatch(/^In trouble/);
});

test('programs that queue for a held lock have not finished their work', () => {
  expect(verdictAt('coordination-lock', 5.5)).toBe('Healthy: no outage so far');
  expect(verdictAt('coordination-zookeeper-stop', 4.5)).toBe('Healthy: no outage so far');
});

test('nodes that have decided differently await no outcome', () => {
  const split = builtinScenarios.find(({ id }) => id === 'commit-split')!;
  const cuts = ['TM-R3', 'R1-R3', 'R2-R3'].map((link) => ({ link }));
  const interventions = [happens('cut', 0.057 * SECOND, { kind: 'partition', cuts })];
  const detailAt = (time: number): string => {
    const { folds, world } = run({ ...split, interventions }, time).kernel;
    return verdictOf(folds.report(world, time)!, { outages: [], hasErrors: false }, folds.subject, translate).detail;
  };
  expect(detailAt(0.1 * SECOND)).toMatch(/^outcome awaited/);
  expect(detailAt(SECOND)).toBe('no outcome that all know');
});

test('a run that loses confirmed writes is not healthy', () => {
  expect(verdictAt('application-two-primaries', 6)).toMatch(/^Up, with errors: a check has failed/);
});

test('while nothing is done, the waits of overdue work are not shown as delays', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'application-sensor-fleet')!;
  const { folds, world } = run(scenario, 18 * SECOND).kernel;
  const reading = folds.headline(world, 18 * SECOND)!;
  expect(reading).toMatchObject({ state: 'failing', recent: { done: 0 } });
  const [delay] = figuresOf(folds.subject, [], translate);
  expect(delay!.shown(reading)).toEqual([{ number: expect.stringMatching(/^none done for 1\.\d+\ss$/u), unit: '' }]);
});

test('the throughput so far counts the pause since the last message', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'message-receipt')!;
  const { folds, world } = run(scenario, 0.4 * SECOND).kernel;
  const [, throughput] = figuresOf(folds.subject, [], translate);
  expect(throughput!.soFar(folds.headline(world, 0.4 * SECOND)!)).toBe('so far 2.5/s');
});

test('the throughput so far keeps falling after the last event', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'paxos-round')!;
  const { folds, world } = run(scenario, 4 * SECOND).kernel;
  const [, throughput] = figuresOf(folds.subject, [], translate);
  const soFar = [2, 4].map((seconds) => throughput!.soFar(folds.headline(world, seconds * SECOND)!));
  expect(soFar).toEqual(['so far 0.5/s', 'so far 0.25/s']);
});

test('a long backlog at one server of four does not become the median of the last second', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-unequal')!;
  const { folds, world } = run(scenario, 20 * SECOND).kernel;
  const { delayP50Ms, delayP99Ms } = folds.headline(world)!.recent;
  expect(delayP50Ms).toBeLessThan(500);
  expect(delayP99Ms).toBeGreaterThan(5000);
});

test.each([
  ['message-cancellation', 0.085, /^No results: nothing done or failed so far$/],
  ['broker-poison', 6, /^Idle: 1 failed, no outage$/],
  ['broker-topic-exchange', 7, /^Idle: 36 waiting, no outage$/],
  ['balance-slow-start', 2.3, /^Just recovered: \d+ still overdue · outage from 1 s/],
  ['balance-slow-start', 2.5, /^Up, with errors: \d+ still overdue · outage from 1 s/],
  ['balance-slow-start', 4.6, /^Up, with errors: \d+ just failed · outage from 1 s/],
  ['routing-flapping-link', 30, /^Healthy: 4 outages, the last from 25 s/],
  ['application-layers', 5, /^Healthy: no outage so far$/],
  ['commit-three-phase', 2, /^Last work failed: outage from 0.052 s to 0.67 s · outcome known at .*abort/],
  ['paxos-gap', 0.27, /^Just recovered: outage from 0.076 s to 0.258 s/],
  ['application-sensor-fleet', 13, /^In trouble since 10\.1 s: port: 1 overdue/],
  ['system-metastable', 5.4, /^Stalled: outage since 3.08 s · 1 late, \d+ overdue$/],
  ['raft-lease', 8, /^Last work failed: 1 failed · no work is offered now$/],
])('%s at %d s: the state tells what the figures beside it show', (id, seconds, verdict) => {
  expect(verdictAt(id, seconds)).toMatch(verdict);
});

test('a run in which one of two requests has failed is not healthy', () => {
  const post = builtinScenarios.find(({ id }) => id === 'message-post')!;
  const { folds, world } = run(applySettings(post, { set: post.opening.beside! }, registry), 0.5 * SECOND).kernel;
  const report = folds.report(world, 0.5 * SECOND)!;
  expect(verdictOf(report, { outages: [], hasErrors: false }, folds.subject, translate).title).toBe('Up, with errors');
});

test('after the last event, a run whose window is empty is idle', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'message-wait-or-send')!;
  const { folds, world } = run(applySettings(scenario, { set: { rate: 50 } }, registry), 0.22 * SECOND).kernel;
  const report = folds.report(world, 0.22 * SECOND)!;
  const titleOf = (isOver: boolean) =>
    verdictOf(report, { outages: [], hasErrors: false, isOver }, folds.subject, translate).title;
  expect([false, true].map(titleOf)).toEqual(['Healthy', 'Idle']);
});

test('the delay names its period, and says when it holds the waits of unfinished work', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance-unequal')!;
  const periodAt = (time: number): string => {
    const { folds, world } = run(scenario, time).kernel;
    return figuresOf(folds.subject, [folds.headline(world, time)!], translate)[0]!.period.replaceAll(/\s/gu, ' ');
  };
  expect(periodAt(0.2 * SECOND)).toBe('since the start');
  expect(periodAt(20 * SECOND)).toBe('last ~1 s, incl. overdue and timeouts');
});

test('the time to the last route change says from when it counts', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'routing-loop-of-three')!;
  const originAt = (time: number): string => {
    const { folds, world } = run(scenario, time).kernel;
    const reading = folds.headline(world, time)!;
    return figuresOf(folds.subject, [reading], translate).at(-1)!.soFar(reading).replaceAll(/\s/gu, ' ');
  };
  expect([30 * SECOND, 60 * SECOND].map(originAt)).toEqual(['from the start', 'from 40.5 s']);
});

test('the ends of a short outage get the digits that tell them apart', () => {
  expect(spanOf(11 * SECOND, 11.04 * SECOND)).toEqual({ from: '11 s', to: '11.04 s' });
  expect(spanOf(11 * SECOND, 11.06 * SECOND).to).toBe('11.06 s');
  expect(spanOf(2.005 * SECOND, 2.254 * SECOND).from).toBe('2.005 s');
  expect(spanOf(11 * SECOND, 35.24 * SECOND)).toEqual({ from: '11 s', to: '35.2 s' });
});

test('an abort says why it counts as done or as failed', () => {
  const soFar = (id: string, ...added: AddressedIntervention[]): string => {
    const scenario = builtinScenarios.find((each) => each.id === id)!;
    const interventions = [...scenario.interventions, ...added];
    const { folds, world } = run({ ...scenario, interventions }, scenario.horizon).kernel;
    const { headline } = folds.report(world, scenario.horizon)!;
    return figuresOf(folds.subject, [headline], translate)[2]!.soFar(headline);
  };
  expect(soFar('commit-refused')).toBe('1 done: an abort after a no vote');
  const restart = happens('back', SECOND, { kind: 'restart', node: 'TM' });
  expect(soFar('commit-blocked', restart)).toBe('1 failed: an abort without a no vote');
});

test('a leader regains its majority as soon as it removes a voter that it cannot reach', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'raft-bug-2015')!;
  const { folds, world } = run(
    applySettings(scenario, { bugs: ['change-before-own-commit'] }, registry),
    2 * SECOND,
  ).kernel;
  expect(folds.report(world, 2 * SECOND)!.headline.agreement).toMatchObject({ value: 'S2', since: 1.6 * SECOND });
});

/** The titles of the state and of each group, in a scenario with the settings that it suggests. */
function titlesAt(id: string, seconds: number): readonly string[] {
  const scenario = builtinScenarios.find((each) => each.id === id)!;
  const { set = {}, without = [] } = scenario.suggestion!;
  const interventions = scenario.interventions.filter((each) => !without.includes(each.id));
  const { kernel } = run(applySettings({ ...scenario, interventions }, { set }, registry), seconds * SECOND);
  const { folds, world } = kernel;
  const report = folds.report(world, seconds * SECOND)!;
  continueRun(kernel, scenario.horizon);
  const hindsight = { outages: folds.report(world, scenario.horizon)!.outages, hasErrors: false };
  const groups = report.groups.map((group) => groupVerdict(group, report, hindsight, translate));
  const verdicts = [verdictOf(report, hindsight, folds.subject, translate), ...groups];
  return verdicts.map(({ title }) => title.replaceAll(/\s/gu, ' '));
}

test.each([
  ['broker-rabbitmq-rpc', 4.41],
  ['broker-rabbitmq-vhosts', 3.76],
])('%s at %d s: no group is failing while the run recovers', (id, seconds) => {
  const [state, ...groups] = titlesAt(id, seconds);
  expect(state).toBe('Recovering');
  expect(groups).toContain('Recovering');
  expect(groups).not.toContain('Failing');
});

test('messages in queues that nobody reads do not keep a quiet run in trouble', () => {
  expect(titlesAt('broker-topic-exchange', 15)[0]).toBe('Idle, after failures');
});

test('a backlog that no longer changes is not falling behind', () => {
  const titles = [6.4, 15].map((seconds) => titlesAt('broker-dealer', seconds)[0]);
  expect(titles).toEqual(['Falling behind since 2.6 s', 'In trouble since 2.6 s']);
});

test('nor is a backlog that shrinks', () => {
  expect(titlesAt('broker-restart', 7.6)[0]).toBe('In trouble since 1.75 s');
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

test('a backlog that is in time is named beside "Healthy"', () => {
  expect(verdictAt('broker-work-queue', 3.1)).toBe('Healthy: 9 pending, no outage so far');
});

test('a stall does not begin before the crash that causes it', () => {
  const shops = builtinScenarios.find(({ id }) => id === 'system-chain-or-queue')!;
  const crashes = ['mail-a', 'mail-b'].map((node, order): AddressedIntervention => ({
    id: node,
    at: { time: 7 * SECOND, done: 0, order },
    do: { kind: 'crash', node },
  }));
  const { kernel } = run({ ...shops, interventions: [...shops.interventions, ...crashes] }, 8.748 * SECOND);
  expect(kernel.folds.report(kernel.world, 8.748 * SECOND)!.headline.since).toBe(7 * SECOND);
});

test('an outage whose requests are lost silently ends with the next answer, not when it is noticed', () => {
  // The last request for the dead S2 is offered at 1.256 s, and the first is overdue only at 1.87 s.
  expect(verdictAt('balance-slow-start', 8)).toMatch(/outage from 1 s to 1\.41 s/);
});

test('an outage is not dated from the end of the packet loss that causes it', () => {
  expect(verdictAt('paxos-gap', 0.3)).toMatch(/outage from 0\.076 s to/);
});

test('an outage has one start, although the first overdue message is not its oldest', () => {
  expect(verdictAt('broker-rabbitmq-memory-alarm', 5.1, 15)).toBe('Stalled: outage since 0.6 s · 2 overdue');
});

test('an outage that is over before its first request times out is not denied', () => {
  expect(verdictAt('balance-losing-a-server', 1.3, 4)).toBe('Healthy: in hindsight, an outage from 1 s to 1.22 s');
});

test('the failure of one outage is not told as the state of the next', () => {
  expect(verdictAt('broker-dealer', 2.7, 8)).toBe('In trouble: in hindsight, an outage from 2.6 s');
});

test('a consumer that has caught up with its late messages is not falling behind', () => {
  expect(verdictAt('broker-exactly-once', 12.42, 14)).toMatch(/^In trouble since 5.65 s/);
});

test('a run is not stalled while one of its groups is served', () => {
  expect(verdictAt('coordination-old-leader', 3.94)).toMatch(/^In trouble/);
});

test('clients that wait for a lock have no request open, so no silence is timed', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'coordination-session')!;
  const { folds, world } = run(scenario, 7 * SECOND).kernel;
  const reading = folds.headline(world, 7 * SECOND)!;
  expect(reading.state).toBe('stalled');
  expect(figuresOf(folds.subject, [reading], translate)[0]!.shown(reading)).toEqual([]);
});
