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

test('a lasting outage gets its own cause beside that of a larger one that is over', async () => {
  const system = `
parts:
  crowd: { is: clients, rate: 100/s, calls: search }
  staff: { is: clients, rate: 10/s, calls: admin }
  search: { is: service, work: 1ms }
  admin: { is: service, work: 1ms }
events: [{ at: 1s, crash: search, for: 2s }, { at: 6s, crash: admin }]
until: 8s`;
  const { out } = await say(['run', temporaryFile('system.yaml', system)]);
  expect(out.match(/^Cause: \w+ \w+ down/gm)).toEqual(['Cause: search was down', 'Cause: admin is down']);
});

test('a crash after an overload of the same part is a cause of its own, with its own failures', async () => {
  const system = `
parts:
  users: { is: clients, rate: 200/s, calls: api, timeout: 1s }
  api: { is: service, count: 2, workers: 2, work: 35ms }
events: [{ at: 4s, configure: users, set: { rate: 20/s } }, { at: 12s, crash: api-1 }]
until: 16s`;
  const { out } = await say(['run', temporaryFile('system.yaml', system)]);
  const failed = /^Outage .*?(\d+) failed/m.exec(out)![1];
  expect(out.match(/^Cause: .*/gm)).toEqual([
    `Cause: a backlog at api, with ${failed} failures there.`,
    'Cause: api-1 is down.',
  ]);
});

test('a slow link is a further cause, and a dead cache that fails no request is none', async () => {
  const system = `
parts:
  users: { is: clients, rate: 30/s, calls: api, timeout: 1s }
  api: { is: service, workers: 99, steps: [{ call: redis, otherwise: db }, pay] }
  redis: { is: cache }
  db: { is: database }
  pay: { is: service }
events:
  - { at: 1s, crash: pay, for: 6s }
  - { at: 9s, crash: redis }
  - { at: 12s, set-link: [api, db], latency: 2s }
until: 15s`;
  const { out } = await say(['run', temporaryFile('system.yaml', system)]);
  expect(out.match(/^Cause: [\w -]+/gm)).toEqual([
    'Cause: pay was down',
    'Cause: the link api-db delayed or lost packets',
  ]);
});

test('the backlog that follows a pause is a further cause, and the link that its answers take is none', async () => {
  const system = `
parts:
  users: { is: clients, rate: 80/s, calls: api, timeout: 1s }
  api: { is: service, workers: 500, work: 1ms, calls: db }
  db: { is: database, connections: 1, work: 8ms }
events: [{ at: 2s, pause: api, for: 3s }]
until: 15s`;
  const { out } = await say(['run', temporaryFile('system.yaml', system)]);
  expect(out.match(/^Cause: [\w ]+/gm)!.sort()).toEqual(['Cause: a backlog at db', 'Cause: api was paused']);
});

test('a producer’s cut link is the cause at every moment, also while the consumer handles another’s message', async () => {
  const system = `
parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, count: 2, work: 1ms, publishes: mq/jobs }
  mq: { is: rabbitmq }
  worker: { is: service, consumes: mq/jobs, work: 50ms }
events: [{ at: 1s, cut: [api-1, mq] }]`;
  const file = temporaryFile('system.yaml', system);
  for (const until of ['6s', '6.2s', '6.4s', '6.6s', '6.8s', '7s']) {
    expect((await say(['run', file, '--until', until])).out).toMatch(/^Cause: the link api-1-mq is cut/m);
  }
});

test('a run with `--until` has no warning about the end that it replaces', async () => {
  const file = temporaryFile('late.yaml', 'run: raft\nuntil: 1s\nevents: [{ at: 2s, crash: n1 }]');
  expect((await say(['run', file])).error).toContain('The scenario ends at 1s');
  expect((await say(['run', file, '--until', '3s'])).error).toBe('');
});

test.each([
  ['crash: mailer-1', 'cut: [mailer-2, mq]', 'the link mailer-2-mq is cut'],
  ['cut: [mailer-2, mq]', 'crash: mailer-1', 'mailer-1 is down'],
  ['crash: mailer-1', 'pause: mailer-2', 'mailer-2 is paused'],
  ['crash: mailer-1', 'crash: mailer-2', 'mailer is down'],
])('after %s, which one consumer makes up for, %s is the cause', async (first, second, cause) => {
  const system = `parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service, publishes: mq/jobs }
  mq: { is: rabbitmq, heartbeat: 1s }
  mailer: { is: service, count: 2, consumes: mq/jobs }
until: 16s
events: [{ at: 1s, ${first} }, { at: 12s, ${second} }]`;
  const { out } = await say(['run', temporaryFile('mail.yaml', system)]);
  expect(/^Cause: .*/m.exec(out)?.[0]).toContain(cause);
});

test.each([
  ['crash', 'down', 'calls: lb', '', 'lb: { is: balancer, calls: api }'],
  ['crash', 'down', 'calls: lb', '', 'lb: { is: balancer, like: haproxy, healthInterval: 100ms, calls: api }'],
  ['crash', 'down', 'publishes: mq/jobs', 'consumes: mq/jobs', 'mq: { is: rabbitmq }'],
  ['pause', 'paused', 'calls: lb', '', 'lb: { is: balancer, calls: api }'],
])('after a %s of two of three instances, the cause counts both (%#)', async (fault, state, sends, takes, between) => {
  const system = `parts:
  users: { is: clients, rate: 9/s, ${sends} }
  ${between}
  api: { is: service, count: 3, workers: 1, work: 150ms, ${takes} }
until: 30s
events: [{ at: 2s, ${fault}: api-1 }, { at: 6s, ${fault}: api-2 }]`;
  const { out } = await say(['run', temporaryFile('three.yaml', system)]);
  expect(/^Cause: .*/m.exec(out)?.[0]).toMatch(new RegExp(`2 instances (of api )?are ${state}`));
});

test('an idle replica that crashes later is not counted with the primary, nor is the one that takes over a cause', async () => {
  const system = `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, steps: [{ call: db, write: true }] }
  db: { is: database, count: 3, failover: 3s }
until: 12s
events: [{ at: 2s, crash: db-1 }, { at: 11s, crash: db-3 }]`;
  const { out } = await say(['run', temporaryFile('replicas.yaml', system)]);
  expect(out.match(/^Cause: .*/gm)).toEqual(['Cause: db-1 is down.']);
});

test('a crashed consumer is the cause at every moment, wherever the other one’s message is just then', async () => {
  const system = `parts:
  users: { is: clients, rate: 30/s, publishes: bus/events }
  bus: { is: kafka }
  sink: { is: service, count: 2, workers: 1, consumes: bus/events, work: 15ms, calls: store }
  store: { is: database, work: 10ms }
events: [{ at: 3s, crash: sink-2 }]`;
  const file = temporaryFile('sink.yaml', system);
  for (const until of ['8s', '8.2s', '8.4s', '8.6s', '8.8s', '9s']) {
    expect((await say(['run', file, '--until', until])).out).toMatch(/^Cause: sink-2 is down/m);
  }
});

test('a call of the other consumer that is slow by chance does not displace a crashed consumer as the cause', async () => {
  const system = `parts:
  phones: { is: clients, rate: 30/s, calls: gate, timeout: 1s }
  staff: { is: clients, users: 5, think: 1s, calls: report }
  gate: { is: service, count: 2, work: 5ms, publishes: bus/events }
  bus: { is: kafka }
  sink: { is: service, count: 2, consumes: bus/events, work: 15ms, calls: store }
  report: { is: service, work: 50ms, calls: store }
  store: { is: database, connections: 4, work: 10ms }
until: 40s
events: [{ at: 10s, pause: store }, { at: 20s, resume: store }, { at: 25s, crash: sink-1 }]`;
  const { out } = await say(['run', temporaryFile('sink.yaml', system), '--until', '32s']);
  expect(out).toMatch(/^Cause: sink-1 is down/m);
});
