import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { notes, run } from '../../../../dev/testing/run.ts';
import { readYaml } from '../../../../dev/testing/short-run.ts';

const scenario = readYaml(`
parts:
  users: { is: clients, rate: 5/s, publishes: bus/orders }
  bus: { is: kafka, brokers: 1 }
  billing: { is: service, consumes: bus/orders }
events: [{ at: 3s, crash: bus }, { at: 9s, restart: bus }, { at: 25s, crash: bus }]
`);
const done = run(scenario, 31 * SECOND);

/** The times (ms) between a client's attempts to connect, in the six seconds after a crash. */
function waitsOf(client: string, crash: number): number[] {
  const times = done.events
    .filter(({ time }) => time > crash * SECOND && time < (crash + 6) * SECOND)
    .filter(({ node, process }) => node === client && process === 'kafka')
    .filter(({ effects }) => JSON.stringify(effects).includes('"kind":"open"'))
    .map(({ time }) => time / MILLISECOND);
  return times.slice(1).map((time, at) => time - times[at]!);
}

test.each([
  ['users', 3],
  ['billing', 3],
  ['billing', 25],
])('%s doubles its wait between connections up to 1 s, after the crash at %d s (KIP-144)', (client, crash) => {
  const waits = waitsOf(client, crash);
  for (const [at, expected] of [100, 200, 400, 800, 1000, 1000].entries()) {
    expect(Math.abs(waits[at]! / expected - 1)).toBeLessThan(0.25);
  }
});

test('what was published while the only broker was down is handled after its restart', () => {
  const published = notes(done, 'broker.publish').filter(({ time }) => time < 9 * SECOND);
  const handled = notes(done, 'broker.handle').map(({ args }) => args['number']);
  expect(published.length).toBeGreaterThan(30);
  expect(handled).toEqual(expect.arrayContaining(published.map(({ args }) => args['number'])));
});
