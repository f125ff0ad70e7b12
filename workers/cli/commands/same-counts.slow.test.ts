// Every command, and the page, gives the same counts for the same group and period.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readWork, runBoth } from '../../analysis/answer/two-runs.ts';
import { findEffect } from '../../analysis/runs/effect/effect.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { WorkSummary } from '../../core/model/headline.ts';
import { KeyframeStore } from '../../core/tape/keyframes.ts';
import { reportLive } from '../../core/tape/live-report.ts';
import { Tape } from '../../core/tape/tape.ts';
import { faultySystems } from '../../dev/testing/faulty-systems.ts';
import { finish } from '../../dev/testing/small.ts';
import { readShort } from '../../io/scenarios/short/yaml.ts';
import { registry } from '../../protocols/registry.ts';
import { say, temporaryFile } from '../testing/terminal.ts';

async function ask(command: string, system: object, ...options: string[]) {
  return JSON.parse(
    (await say([command, temporaryFile('system.yaml', JSON.stringify(system)), '--json', ...options])).out,
  );
}

function setupOf(system: object) {
  const { scenario } = readShort(JSON.stringify(system), registry);
  return { scenario, registry, seed: scenario.seed, interventions: scenario.interventions };
}

function reportOnPage(tape: Tape, time: number) {
  return finish(reportLive(tape, finish(tape.kernelAt(finish(tape.locate(time)) + 1))!, time));
}

function countsOf({ offered, done, failed, late, overdue, pending }: WorkSummary) {
  return { offered, onTime: done - late, late, failed, overdue, pending };
}

test('try and run call the requests at a paused instance overdue, and neither late nor failed', async () => {
  const parts = {
    users: { is: 'clients', rate: '40/s', calls: 'lb', timeout: '30s' },
    lb: { is: 'balancer', calls: 'api' },
    api: { is: 'service', count: 2, workers: 4, work: '30ms' },
  };
  const pause = temporaryFile('pause.json', '[{ "at": "5s", "do": { "kind": "pause", "node": "api-2" } }]');
  const { headline } = await ask('run', { parts, until: '20s' }, '--with', pause);
  const { figures } = await ask('try', { parts, until: '20s' }, '--with', pause);
  const count = (name: string) => figures.find((figure: { name: string }) => figure.name === name)?.with ?? 0;
  expect(headline.overdue).toBeGreaterThan(0);
  expect(['late', 'failed', 'overdue'].map(count)).toEqual([headline.late, headline.failed, headline.overdue]);
});

const systems = fc.sample(faultySystems, 10);

test.each(systems)('run, an answer and the page count the work of each group alike: system %#', async (system) => {
  const { groups } = await ask('run', system);
  const setup = setupOf(system);
  const kernels = [new Kernel({ ...setup, interventions: [] }), new Kernel(setup)] as const;
  const runs = finish(runBoth(kernels, { time: 0, done: 0, order: 0 }, { facts: [], figures: [] }, Infinity));
  const { findings } = findEffect(...readWork(runs));
  const onPage = reportOnPage(Tape.start(setup, new KeyframeStore()), runs.until).groups;
  expect(onPage.map(({ name }) => name)).toEqual(Object.keys(groups));
  for (const group of onPage) {
    expect(countsOf(group)).toEqual(countsOf(groups[group.name]));
    expect(findings.find((each) => each.group.name === group.name)!.with).toMatchObject(countsOf(group));
  }
});

test.each(systems)('the strip counts what has ended since its period began: system %#', (system) => {
  const tape = Tape.start(setupOf(system), new KeyframeStore());
  finish(tape.locate(10e9));
  for (const time of [2.77e9, 3.93e9, 5.61e9]) {
    const now = reportOnPage(tape, time).headline;
    const before = reportOnPage(tape, now.recent.period.from - 1).headline;
    for (const count of ['done', 'late', 'failed'] as const) expect(now.recent[count]).toBe(now[count] - before[count]);
  }
});

// With workers to spare, only the requests of the failure's period are harmed, so the whole run has the same counts.
test('run counts the harm of a weak spot as its row does', async () => {
  const cases = fc.record({
    fault: fc.constantFrom('crash', 'pause'),
    work: fc.integer({ min: 5, max: 150 }),
    rate: fc.integer({ min: 8, max: 20 }),
  });
  const property = fc.asyncProperty(cases, async ({ fault, work, rate }) => {
    const users = { is: 'clients', rate: `${rate}/s`, calls: 'api', timeout: '30s' };
    const parts = { users, api: { is: 'service', work: `${work}ms`, workers: 200 } };
    const { spots, baseline } = await ask('weak-spots', { parts }, '--faults', fault, '--for', '8s');
    const events = [{ at: `${baseline.fromMs}ms`, [fault]: 'api', for: '8s' }];
    const { headline, outages } = await ask('run', { parts, events, until: `${spots[0].untilMs}ms` });
    expect(spots[0].findings[0].with).toMatchObject({ failed: headline.failed, late: headline.late });
    expect(outages).toHaveLength(1);
  });
  await fc.assert(property, { numRuns: 6, endOnFailure: true });
});

test('a weak spot and its fix speak of the same group', async () => {
  const clients = (rate: string, calls: string) => ({ is: 'clients', rate, calls, timeout: '1s' });
  const parts = {
    visitors: clients('30/s', 'site'),
    buyers: clients('10/s', 'checkout'),
    site: { is: 'service' },
    checkout: { is: 'service', count: 2 },
  };
  const file = temporaryFile('shop.yaml', JSON.stringify({ parts, accept: ['site'] }));
  const { out } = await say(['weak-spots', file, '--faults', 'crash', '--fixes']);
  expect(out).toMatch(/ buyers +(\d+%) fail.*Fix: [^\n]*: \1 → 0% of requests from buyers/s);
});

test('run has a group for a consumer whose messages never reach the broker', async () => {
  const parts = {
    users: { is: 'clients', rate: '10/s', calls: 'api' },
    api: { is: 'service', publishes: 'bus' },
    bus: { is: 'rabbitmq' },
    billing: { is: 'service', consumes: 'bus' },
  };
  const { groups } = await ask('run', { parts, events: [{ at: '0s', crash: 'bus' }], until: '8s' });
  expect(groups.billing).toMatchObject({ done: 0, reliability: 0 });
});

test('an overload is told after the change of load, although its queue takes over a deadline to fill', async () => {
  const users = { is: 'clients', rate: '10/s', calls: 'api', timeout: '2s' };
  const parts = { users, api: { is: 'service', workers: 4, work: '100ms' } };
  const events = [{ at: '5s', configure: 'users', set: { rate: '55/s' } }];
  expect((await ask('run', { parts, events, until: '12s' })).outages).toMatchObject([{ after: 'e1' }]);
});

test('the windows of an overloaded run show the work that its headline calls overdue', async () => {
  const api = { is: 'service', workers: 1, work: '200ms', distribution: 'constant' };
  const system = { parts: { users: { is: 'clients', rate: '15/s', calls: 'api' }, api }, until: '5s' };
  expect((await ask('run', system)).headline.reliability).toBeLessThan(0.5);
  expect(reportOnPage(Tape.start(setupOf(system), new KeyframeStore()), 5e9).headline.recent.reliability).toBeLessThan(
    0.5,
  );
});

test('the last second of an overloaded run counts each request once, with a long wait', () => {
  const api = { is: 'service', workers: 1, work: '200ms', distribution: 'constant' };
  const system = { parts: { users: { is: 'clients', rate: '15/s', calls: 'api' }, api }, until: '5s' };
  const tape = Tape.start(setupOf(system), new KeyframeStore());
  const { recent, pending } = reportOnPage(tape, 5e9).headline;
  const morePending = pending - reportOnPage(tape, 4e9).headline.pending;
  expect(recent.done + recent.overdue + morePending).toBe(recent.offered);
  // The server has done 20 requests by 4 s, and the 21st came at about 1.4 s.
  expect(recent.delayP50Ms).toBeGreaterThan(2500);
});

test.each([{}, { overdueAfter: '1s' }])(
  'run calls the requests in a growing queue overdue, given %j',
  async (stated) => {
    const api = { is: 'service', workers: 1, work: '200ms' };
    const system = { parts: { users: { is: 'clients', rate: '15/s', calls: 'api' }, api }, until: '4s', ...stated };
    const { out } = await say(['run', temporaryFile('system.yaml', JSON.stringify(system))]);
    expect(out).toMatch(/late, [1-9]\d overdue/);
  },
);

test('run does not call a run healthy in whose last second messages were lost', async () => {
  expect((await say(['run', 'broker-slow-joiner'])).out).toMatch(/^No outage\./);
});

test('a hang outlasts the deadline of slow work, and so misses the expectation', async () => {
  const parts = {
    users: { is: 'clients', rate: '5/s', calls: 'api', timeout: '60s' },
    api: { is: 'service', work: '500ms', workers: 50 },
  };
  const { spots } = await ask('weak-spots', { parts, expect: ['onTime >= 99%'] }, '--faults', 'pause');
  expect(spots[0].missed).toEqual(['onTime >= 99%']);
});

test('messages for several queues are overdue in the totals only if they are in those queues', async () => {
  const crash = temporaryFile('crash.json', '[{ "at": "1340ms", "do": { "kind": "crash", "node": "broker" } }]');
  const { out } = await say(['run', 'broker-topic-exchange', '--with', crash, '--until', '3340ms', '--json']);
  const { headline, groups } = JSON.parse(out);
  expect(headline.overdue).toBe(groups.audit.overdue + groups.invoices.overdue + groups['stock-eu'].overdue);
});

test('a lull while a backlog drains does not end the outage of a weak spot', async () => {
  const parts = {
    users: { is: 'clients', rate: '80/s', calls: 'lb', timeout: '30s', keys: 100 },
    lb: { is: 'balancer', calls: 'web' },
    web: { is: 'service', count: 2, timeout: '30s', steps: [{ work: '8ms' }, { call: 'redis', otherwise: 'db' }] },
    redis: { is: 'cache', keys: 100 },
    db: { is: 'database', connections: 3, work: '50ms' },
  };
  const { spots } = await ask('weak-spots', { parts }, '--faults', 'crash', '--for', '5s');
  const spot = spots.find(({ target }: { target: string }) => target === 'redis');
  const { outages } = await ask('run', { parts, ...parse(spot.events), until: '40s' });
  expect(spot.outageMs).toBeCloseTo((outages[0].to - outages[0].from) / 1e6);
});
