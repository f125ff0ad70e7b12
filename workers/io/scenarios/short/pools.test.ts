// Connections that requests hold between their calls, pools at a full database, and cores.
import { describe, expect, test } from 'vitest';
import { tableValues } from '../../../core/util/table.ts';
import { registry } from '../../../protocols/registry.ts';
import type { InstanceState } from '../../../protocols/systems/service/state.ts';
import { runYaml } from '../../testing/system-yaml.ts';
import { warningsOf } from '../warnings.ts';
import { readShort } from './yaml.ts';

/** Each request holds one of two connections for about 100 ms: at most 20 a second. */
const checkout = (rate: number, rest = '', options = '') => `
parts:
  users: { is: clients, rate: ${rate}/s, requests: ${5 * rate}, timeout: 2s, calls: orders }
  orders:
    is: service
    workers: unlimited
    pool: 2
    poolTimeout: 3s
    timeout: 1s
    steps: [{ call: db, hold: true ${options} }, pay, db]
  pay: { is: service, workers: unlimited, work: 95ms, distribution: constant }
  db: { is: database, connections: unlimited, work: 1ms, distribution: constant }
links: { latency: 500us }
until: 15s
${rest}`;

describe('a connection that is held across a call', () => {
  test('limits the service to its pool ÷ the time from the first query to the last', () => {
    const { notes, limit } = runYaml(checkout(40), ['service.answer']);
    const answered = notes('service.answer').filter(({ node, second }) => node === 'orders' && second < 5);
    expect(answered.length / 5).toBeCloseTo(20, -0.3);
    expect(limit).toMatchObject({ name: 'orders', reason: 'pool' });
  });

  test('goes to the request’s next query ahead of those who wait', () => {
    const waits = runYaml(checkout(18), ['service.pool-wait']).notes('service.pool-wait');
    expect(waits.length).toBeGreaterThan(10);
    expect(new Set(waits.map(({ trace }) => trace)).size).toBe(waits.length);
  });

  test.each([
    ['all is well', checkout(10)],
    ['it is overloaded', checkout(60)],
    ['the callee is dead', checkout(10, 'events: [{ at: 1s, crash: pay }]')],
    ['the callee is cut off', checkout(10, 'events: [{ at: 1s, partition: pay }]')],
    ['the database restarts', checkout(15, 'events: [{ at: 1s, crash: db }, { at: 2s, restart: db }]')],
    ['the database is paused', checkout(15, 'events: [{ at: 1s, pause: db }]')],
    ['the query is hedged', checkout(10, '', ', hedge: 1ms')],
    ['nobody waits for the query', checkout(10, '', ', async: true')],
    ['no query follows', checkout(10).replace('pay, db]', 'pay]')],
    ['the work fails', checkout(10).replace('pay, db]', '{ work: 1ms, errors: 50% }, pay, db]')],
    ['two queries hold at once', checkout(5).replace(/\{ call: db.*?\}/, '{ parallel: [$&, $&] }')],
  ])('is given back when %s', (_name, text) => {
    const { kernel, violations } = runYaml(text);
    const states = kernel.world.processes.map(({ state }) => state as InstanceState | undefined);
    expect(tableValues(states.find((state) => state?.part === 'orders')!.pools)).toMatchObject([
      { inUse: 0, holders: { size: 0 }, waiting: { size: 0 } },
    ]);
    expect(violations).toEqual([]);
  });

  test('puts the blame on a callee that does not answer, not on the pool', () => {
    const text = checkout(10, 'events: [{ at: 1s, pause: pay }]').replace('timeout: 1s', 'timeout: 0');
    expect(runYaml(text).places.toSorted((a, b) => b.waited - a.waited)[0]!.name).toBe('pay');
  });

  test('needs a pool, and says so', () => {
    const { scenario } = readShort(checkout(1).replace(/ +pool.*\n/g, ''), registry);
    expect(warningsOf(scenario, registry)).toMatchObject([{ args: { name: 'hold', needs: 'pool' } }]);
  });
});

test('a pool that the database lets open only some connections waits for those, as HikariCP does', () => {
  const { headline, notes } = runYaml(
    `
parts:
  users: { is: clients, rate: 100/s, calls: api }
  api: { is: service, count: 2, workers: 50, work: 1ms, pool: 10, calls: db }
  db: { is: database, connections: 12, work: 20ms }
until: 4s`,
    ['service.pool-wait'],
  );
  expect(headline.failed).toBe(0);
  expect(new Set(notes('service.pool-wait').map(({ pool }) => pool))).toEqual(new Set([2]));
});

test('many threads on two cores do the work of two', () => {
  const { headline, limit, parts } = runYaml(`
parts:
  users: { is: clients, rate: 60/s, calls: api }
  api: { is: service, workers: unlimited, cores: 2, work: 50ms, distribution: constant }
until: 5s`);
  expect(headline.done / 5).toBeCloseTo(40, -0.4);
  expect(parts[0]!.utilisation).toBeGreaterThan(0.95);
  expect(limit).toMatchObject({ name: 'api' });
});
