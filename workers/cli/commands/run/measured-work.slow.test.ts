import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

const run = async (...args: string[]) => JSON.parse((await say(['run', ...args, '--json'])).out);
const design = (text: string): string => temporaryFile('design.yaml', text);

const readsBack = (db: string, more = ''): string =>
  design(`parts:
  users: { is: clients, rate: 20/s, keys: 100000, calls: api }
  api: { is: service, steps: [{ call: db, write: true }, { call: db, write: false }] }
  db: { is: database, count: 2, work: 1ms, ${db} }
links: { pairs: [{ ends: [db-1, db-2], latency: 100ms }] }
until: 5s
${more}`);

test('every read that follows its write at a lagging replica is stale', async () => {
  const { metrics, headline } = await run(readsBack('readFrom: replicas, failover: 30s'));
  expect(metrics.staleReads).toBeGreaterThanOrEqual(headline.done);
  expect(metrics.staleReads).toBeLessThanOrEqual(headline.offered);
});

test.each([
  ['at the primary', 'readFrom: primary', ''],
  ['at a synchronous replica', 'readFrom: replicas, replication: synchronous', ''],
  ['after a restart', 'readFrom: primary, failover: 30s', 'events: [{ at: 1s, crash: db-1, for: 1s }]'],
])('no read is stale %s', async (_title, db, more) => {
  expect((await run(readsBack(db, more))).metrics.staleReads).toBe(0);
});

test('a database that nobody reads has no number of stale reads', async () => {
  const file = design(`parts:
  users: { is: clients, rate: 20/s, writes: 100%, calls: db }
  db: { is: database, count: 2 }
until: 1s`);
  expect((await run(file)).metrics.staleReads).toBeNull();
});

const everyMinute = (): string =>
  temporaryFile('log.csv', ['time', ...Array.from({ length: 60 }, (_, at) => at * 60)].join('\n'));

test.each([
  ['a built-in scenario', () => 'balance', 'trace'],
  ['a system', () => design('parts: { users: { is: clients, calls: api }, api: { is: service } }'), 'users.trace'],
])('%s replays all of an hour’s log', async (_title, scenario, name) => {
  expect((await run(scenario(), '--set', `${name}=@${everyMinute()}`)).headline).toMatchObject({
    offered: 60,
    done: 60,
  });
});

test('a log that outlasts "until" leaves an expectation unchecked', async () => {
  const file = design('parts: { users: { is: clients, calls: api }, api: { is: service } }\nuntil: 100s');
  const { expectations } = await run(file, '--set', `users.trace=@${everyMinute()}`, '--expect', 'failed==0');
  expect(expectations).toMatchObject([{ met: false, incomplete: expect.stringContaining('up to 3540 s') }]);
});

test.each([
  ['', 50],
  [', start: 3s, count: 200', 200],
])('a run does not end before its probes%s', async (settings, done) => {
  const file = design(`nodes: [a, b, c]\nlinks: [[a, b], [b, c]]\nrun: { probe: { from: a, to: c${settings} } }`);
  expect((await run(file)).headline.offered).toBe(done);
});
