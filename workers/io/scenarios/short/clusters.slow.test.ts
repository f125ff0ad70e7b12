import { describe, expect, test } from 'vitest';
import { runYaml } from '../../testing/system-yaml.ts';

const system = (events = '') => `
parts:
  users: { is: clients, rate: 10/s, writes: 50%, timeout: 2s, calls: api }
  api: { is: service, calls: [a, b, config], publishes: [orders, mail] }
  a: { is: database, count: 2 }
  b: { is: database, count: 2, shards: 2 }
  config: { is: raft }
  orders: { is: kafka }
  mail: { is: rabbitmq }
  billing: { is: service, consumes: orders, publishes: mail }
  mailer: { is: service, consumes: mail, publishes: audit }
  audit: { is: kafka, brokers: 1 }
  archive: { is: service, consumes: audit }
events: [${events}]
until: 8s`;

test('brokers, Raft clusters and replicated databases stand side by side, without an alarm', () => {
  const { violations, report, metrics, bottleneck } = runYaml(system());
  expect([violations, report.outages, report.headline.state, bottleneck]).toEqual([[], [], 'healthy', null]);
  const [orders, mails, audits] = ['orders', 'mail', 'audit'].map((name) => metrics[`${name}.messagesPublished`]!);
  expect(orders).toBe(report.headline.done);
  for (const count of [mails!, audits!]) expect(Math.abs(count - 2 * orders!)).toBeLessThan(6);
});

test('the Metrics tab omits of each cluster what it omits of a single one', () => {
  const names = runYaml(system()).kernel.folds.subject.listedMetrics.map(({ name }) => name);
  expect(names).toContain('config.entriesCommitted');
  expect(names.filter((name) => name.endsWith('commitsPerSecond'))).toEqual([]);
});

test('a failover is counted at its own database', () => {
  const { violations, metrics } = runYaml(system('{ at: 2s, crash: b-2-1 }'));
  expect([violations, metrics['a.failovers'], metrics['b-1.failovers'], metrics['b-2.failovers']]).toEqual([
    [],
    0,
    0,
    1,
  ]);
});

test('the cluster that has no leader is the one that is named', () => {
  const { bottleneck, violations } = runYaml(system('{ at: 3s, crash: [config-1, config-2] }'));
  expect([violations, bottleneck]).toMatchObject([[], { name: 'config', reason: 'leaderless' }]);
});

test('a cluster that has its leader back is not called slow', () => {
  const { cause } = runYaml(system('{ at: 3s, crash: [config-1, config-2] }, { at: 6s, restart: config-1 }'));
  expect(cause).toMatchObject({ name: 'config', reason: 'was-leaderless' });
});

describe('of a cluster of three', () => {
  const causeAfter = (events: string) =>
    runYaml(`
      parts:
        users: { is: clients, rate: 20/s, timeout: 1s, calls: api }
        api: { is: service, calls: db, publishes: bus }
        db: raft
        bus: kafka
        worker: { is: service, consumes: bus }
      events: [${events}]
      until: 14s`).cause;

  test('the cut link to the leader is the cause', () => {
    expect(causeAfter('{ at: 6s, cut: [api, db-1] }')).toMatchObject({ name: 'api-db-1', reason: 'unreachable' });
  });

  test.each([
    ['down', 'crash'],
    ['paused', 'pause'],
  ])('a leader that is %s is the cause, although another takes over before a request times out', (reason, fault) => {
    expect(causeAfter(`{ at: 6s, ${fault}: db-1 }`)).toMatchObject({ instance: 'db-1', reason });
  });

  test('the lack of a leader is the cause, and not a harmless cut before it', () => {
    const events = '{ at: 3s, cut: [api, db-3] }, { at: 6s, crash: [db-1, db-2] }';
    expect(causeAfter(events)).toMatchObject({ name: 'db', reason: 'leaderless' });
  });

  test.each([
    ['slow', 'set-link: [api, db-1], latency: 700ms'],
    ['was-leaderless', 'crash: [db-1, db-2], for: 5s'],
  ])('a store that is %s is the cause, and not a cut link to a follower', (reason, event) => {
    expect(causeAfter(`{ at: 3s, cut: [api, db-3] }, { at: 6s, ${event} }`)).toMatchObject({ name: 'db', reason });
  });

  test('a slow store is not said to lack a leader because it once did', () => {
    const slow = '{ at: 7s, set-link: [[api, db-1], [api, db-2], [api, db-3]], latency: 700ms }';
    expect(causeAfter(`{ at: 3s, crash: [db-1, db-2], for: 1s }, ${slow}`)).toMatchObject({ reason: 'slow' });
  });

  test('the one broker that was paused is named after its repair too', () => {
    expect(causeAfter('{ at: 6s, pause: bus-1, for: 3s }')).toMatchObject({ instance: 'bus-1', reason: 'was-paused' });
  });
});

test('a broker that is cut off stalls its own consumers alone', () => {
  const { group, bottleneck } = runYaml(system('{ at: 3s, partition: audit }'));
  expect([group('billing').state, group('archive').state, bottleneck?.name]).toEqual([
    'healthy',
    'stalled',
    expect.stringContaining('audit'),
  ]);
});
