import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { SingleFault } from '../../core/model/fault.ts';
import type { Invariant } from '../../core/model/invariant.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { registry as builtIn } from '../../protocols/registry.ts';
import { listStated } from '../../dev/testing/statements.ts';
import { planWeakSpots } from './plan.ts';
import { rankSpots } from './report/ranking.ts';
import { Sentences } from './report/sentences.ts';
import { describeCells } from './report/table.ts';
import { tryFailure } from './trial.ts';

function search(file: string, fault: SingleFault, registry = builtIn) {
  const subject = { scenario: expandShort(parse(file), registry).scenario, registry };
  const { terms, trials } = planWeakSpots(subject, { faults: [fault], duration: 5e9 });
  const spot = (target: string) =>
    tryFailure(
      subject,
      terms,
      trials.find(({ failure }) => failure.target === target)!,
    );
  return { spot, trials, baseline: terms.baseline, sentences: new Sentences(terms.baseline, 'en') };
}

const SHOP = `
parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service, workers: 16, work: 30ms, calls: db }
  db: { is: database, work: 40ms }
`;

test('a hung database makes most requests late, and fails the checks, although all are answered in the end', () => {
  const expected = ['reliability>=99%', 'users.reliability>=99%', 'outages==0'];
  const hung = search(`${SHOP}expect: ${JSON.stringify(expected)}`, 'pause').spot('db');
  // The hang lasts 5 s, and the requests of its last 1.6 s meet their deadline.
  expect(hung.failedShare).toBeCloseTo((5 - 1.6) / 5, 1);
  expect(hung.missed).toEqual(expected);
});

test('the few async calls that a dead caller had under way are a count, and no share', () => {
  const parts = `parts:
  users: { is: clients, rate: 30/s, calls: api }
  api: { is: service, steps: [{ work: 5ms }, { call: audit, async: true }] }
  audit: { is: service, work: 10ms }
links: { latency: 100ms }`;
  const { spot, sentences } = search(parts, 'crash');
  expect(sentences.effect(spot('api'))).toMatch(/^\d of \d+ requests to audit are dropped during the failure; /);
  expect(sentences.effect(spot('api'))).toMatch(/\d{3} requests from users harmed in all, with .+ s of outage/);
});

test('the verdict counts the harm that comes after the repair, where that is most of it', () => {
  const parts = `parts:
  users: { is: clients, rate: 50/s, calls: lb }
  lb: { is: balancer, like: nginx, calls: api }
  api: { is: service, count: 2, workers: 4, work: 100ms }`;
  const { spot, sentences } = search(parts, 'crash');
  expect(sentences.verdict([spot('api-1')])).toMatch(/during the failure; \d{3} requests harmed in all/);
  expect(sentences.verdict([spot('lb')])).toBe('When lb crashes, 100% of requests fail.');
});

test('a saved result without findings still states its added delay', () => {
  const { spot, sentences } = search(SHOP, 'crash');
  expect(sentences.effect({ ...spot('db'), findings: [], failedShare: 0, addedDelayMs: 80 })).toMatch(
    /^p99 rises by 80/,
  );
});

test('a slow group does not lend its deadline to a quick one', () => {
  const neighbour = '  staff: { is: clients, rate: 1/s, calls: reports }\n  reports: { is: service, work: 200ms }';
  const { spot, sentences } = search(SHOP + neighbour, 'pause');
  expect(sentences.effect(spot('db'))).toMatch(/^6\d% of requests from users wait over 1.63 s/);
});

test('requests that fail anyway are not counted against the failure', () => {
  const { failedShare, findings } = search(
    SHOP.replace('10/s', '100/s').replace('40ms', '5ms, errors: 0.5%'),
    'crash',
  ).spot('db');
  const { without, with: changed } = findings[0]!;
  expect(without.failed).toBeGreaterThan(0);
  expect(failedShare).toBeCloseTo(changed.failed / changed.judged - without.failed / without.judged, 6);
});

test('lost orders rank above failed requests, and late orders below them', () => {
  const queue = `
parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service, publishes: bus/orders }
  bus: { is: rabbitmq }
  billing: { is: service, consumes: bus/orders, calls: db }
  db: { is: database }`;
  const { spot, sentences } = search(queue, 'crash');
  const ranked = rankSpots(['billing', 'api', 'db'].map(spot));
  expect(ranked.map(({ target }) => target)).toEqual(['db', 'api', 'billing']);
  expect(sentences.verdict(ranked)).toBe('When db crashes, 100% of messages to billing are dropped.');
});

test('calls to a dead async callee are lost', () => {
  const { spot } = search(SHOP.replace('calls: db', 'calls: db, async: true'), 'crash');
  expect(spot('db').findings[0]).toMatchObject({ kind: 'lost', group: { name: 'db' } });
});

test('a part that hardly any request reaches is not tested', () => {
  const { spot, sentences } = search(
    SHOP.replace('work: 30ms, calls: db', 'steps: [{ call: db, share: 0.01% }]'),
    'crash',
  );
  expect(sentences.folded([spot('db')])).toMatchObject([['1 not tested', [{ tested: false }]]]);
});

test.each([
  [4, 'api'],
  [8, null],
])('with %i workers on the surviving instance, the growing queue is %s', (workers, part) => {
  const pair = `
parts:
  users: { is: clients, rate: 50/s, calls: lb }
  lb: { is: balancer, like: nginx, calls: api }
  api: { is: service, count: 2, workers: ${workers}, work: 100ms }`;
  expect(search(pair, 'crash').spot('api-1').growingQueue).toBe(part);
});

test('a half idle system does not fall behind, although a few requests are late for a moment', () => {
  const mixed = `
parts:
  people: { is: clients, rate: 20/s, calls: lb/page, timeout: 3s }
  bots: { is: clients, rate: 2/s, calls: lb/export, timeout: 60s }
  lb: { is: balancer, calls: app }
  app: { is: service, count: 3, endpoints: { page: [{ work: 20ms }], export: [{ work: 2500ms }] }, distribution: constant }`;
  const { baseline, spot } = search(mixed, 'crash');
  expect(baseline.outage).toBeNull();
  // The first export after the repair takes 2.5 s. The late requests come 11 s after it, as without the crash.
  expect(spot('lb').recoversAfterMs).toBeLessThan(5000);
});

test('a burst is followed until the instances that it has called for run, and exhaust the connections', () => {
  const pools = `
parts:
  users: { is: clients, rate: 15/s, calls: api, timeout: 3s }
  api: { is: service, count: { min: 2, max: 8, target: 50%, startup: 3s, period: 5s }, workers: 2, work: 100ms, pool: 10, calls: db }
  db: { is: database, connections: 30, work: 5ms }`;
  const spot = search(pools, 'burst').spot('users');
  expect(spot.recoversAfterMs).toBeNull();
  expect(listStated(spot)).toContain('connections db');
});

test('a violated invariant is reported, and ranks first', () => {
  const spareRuns: Invariant = {
    name: 'spare runs',
    source: 'this test',
    sense: 'always',
    on: ['intervention'],
    initial: null,
    step(value, _event, worldView, broken) {
      if (!worldView.isUp('spare')) broken({});
      return value;
    },
  };
  const registry = builtIn.map((entry) => ({ ...entry, invariants: [spareRuns] }));
  const { spot } = search(`${SHOP}  spare: { is: service }`, 'crash', registry);
  expect(rankSpots([spot('db'), spot('spare')]).map(({ violation }) => violation)).toEqual(['spare runs', null]);
});

test('of several seeds, the worst run of a failure stays', () => {
  const spot = search(SHOP, 'crash').spot('db');
  const seeds = [0.2, 0.9, 0.5].map((failedShare, seed) => ({ ...spot, failedShare, seed }));
  expect(rankSpots(seeds)).toEqual([seeds[1]]);
});

describe('a trial starts', () => {
  test('at the peak of the load with a full cache, which is empty after its restart', () => {
    const cached = `
parts:
  users: { is: clients, rate: [{ at: 60s, rate: 5/s }, { at: 70s, rate: 50/s }], calls: api, timeout: 1s }
  api: { is: service, steps: [{ call: redis, timeout: 50ms, otherwise: db }] }
  redis: { is: cache }
  db: { is: database, connections: 2, work: 55ms }`;
    const { spot, baseline } = search(cached, 'crash');
    expect(baseline.offered).toBeGreaterThan(200);
    expect(spot('redis').recoversAfterMs).toBeGreaterThan(5000);
  });

  test('with an autoscaler at ⌈rate × work ÷ workers ÷ target⌉ instances', () => {
    const scaled = `
parts:
  users: { is: clients, rate: 54/s, calls: api }
  api: { is: service, workers: 2, work: 100ms, count: { min: 1, max: 10, target: 60% } }`;
    const { trials } = search(scaled, 'crash');
    expect(trials[0]!.interventions[0]!.do).toMatchObject({ set: { autoscaling: { initial: 5 } } });
  });
});

test('users who wait longer and so send less are not said to fail', () => {
  const { spot, sentences } = search(
    `parts:
  readers: { is: clients, users: 20, think: 300ms, calls: shop }
  shop: { is: service, workers: 20, steps: [{ call: ads, timeout: 100ms, optional: true }] }
  ads: { is: service }`,
    'pause',
  );
  expect(sentences.figure(spot('ads'))).toMatch(/^2\d% fewer sent$/);
});

test('the card of clients has their own share, and not that of one endpoint', () => {
  const { spot, sentences } = search(
    `parts:
  readers: { is: clients, rate: 40/s, calls: { front/find: 75%, front/lend: 25% }, timeout: 1s }
  staff: { is: clients, rate: 4/s, calls: front/lend }
  front: { is: service, endpoints: { find: [{ work: 5ms }], lend: [ledger] } }
  ledger: { is: database }`,
    'crash',
  );
  const crash = spot('ledger');
  expect(describeCells(crash, sentences.baseline, 'en').harms[0]).toEqual({ who: 'front/lend', much: '100% fail' });
  expect(sentences.figure(crash, crash.cause!.path[0])).toMatch(/^2\d% fail$/);
});
