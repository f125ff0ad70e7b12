import { expect, test } from 'vitest';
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
  const { violations, report, metrics, conditions } = runYaml(system());
  expect([violations, report.outages, report.headline.state, conditions]).toEqual([[], [], 'healthy', []]);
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

test('the cluster that has no majority is the one that is named', () => {
  const { conditions, violations } = runYaml(system('{ at: 3s, crash: [config-1, config-2] }'));
  expect([violations, conditions]).toMatchObject([[], [{ part: 'config', kind: 'no-majority', to: null }]]);
});

test('a broker that is cut off stalls its own consumers alone', () => {
  const { group } = runYaml(system('{ at: 3s, partition: audit }'));
  expect([group('billing').state, group('archive').state]).toEqual(['healthy', 'stalled']);
});
