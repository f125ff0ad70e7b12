import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

test('a consumer that falls behind is not called down for the instances that its autoscaler has not started', async () => {
  const system = `
parts:
  users: { is: clients, rate: 20/s, publishes: orders }
  orders: { is: rabbitmq }
  billing: { is: service, consumes: orders, workers: 1, work: 200ms, count: { min: 1, max: 4 } }
until: 5s`;
  const { out } = await say(['run', temporaryFile('system.yaml', system)]);
  expect(out).toMatch(/Cause: .*billing/);
  expect(out).not.toContain('is down');
});
