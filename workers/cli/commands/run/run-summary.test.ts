import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

const designs = {
  'all is well': 'parts: { users: { is: clients, calls: api }, api: service }\nuntil: 5s',
  'a lost zone': `parts:
  users: { is: clients, rate: 10/s, calls: lb }
  lb: { is: balancer, calls: orders, retries: 1 }
  orders: { is: service, count: 2, region: [a, b], publishes: mq/o }
  mq: { is: rabbitmq, brokers: 3, region: [a, b], default_queue_type: quorum }
  mailer: { is: service, count: 2, region: [a, b], consumes: mq/o }
events: [{ at: 3s, crash: a }]
until: 10s`,
  'errors beside a queue': `parts:
  users: { is: clients, rate: 90/s, calls: api }
  api: { is: service, workers: 100, steps: [auth, db] }
  auth: { is: service, work: 1ms, errors: 2% }
  db: { is: service, workers: 1, work: 10ms }
expect: [delayP99Ms < 200]
until: 10s`,
  'writes that are made twice': `parts:
  users: { is: clients, rate: 20/s, calls: orders, writes: 100% }
  orders: { is: service, workers: 50, steps: [{ call: pay, write: true, timeout: 150ms, retries: 2 }] }
  pay: { is: service, workers: unlimited, work: 100ms }
until: 5s`,
  'a Raft cluster without its majority': 'run: raft\nevents: [{ at: 1s, crash: [n1, n2, n3] }]\nuntil: 3s',
};

test.each(Object.entries(designs))('the summary of %s', async (_name, text) => {
  expect((await say(['run', temporaryFile('design.yaml', text)])).out).toMatchSnapshot();
});

test('a large design with many faults takes 30 lines of 120 columns, and --verbose has the rest', async () => {
  const names = Array.from({ length: 20 }, (_, at) => `service${at}`);
  const parts = names.flatMap((name) => [
    [`${name}-users`, { is: 'clients', rate: '10/s', calls: name }],
    [name, 'service'],
  ]);
  const events = names.map((crash, at) => ({ at: `${1 + at / 10}s`, crash }));
  const file = temporaryFile('large.json', JSON.stringify({ parts: Object.fromEntries(parts), events, until: '5s' }));
  const lines = (await say(['run', file])).out.trimEnd().split('\n');
  expect([lines.length, lines.filter(({ length }) => length > 120)]).toEqual([30, []]);
  const { out } = await say(['run', file, '--verbose']);
  expect(names.filter((name) => !out.includes(`${name}: no ready instance`))).toEqual([]);
  expect(out).toMatch(/^digest +[0-9a-f]{64}$/m);
});

test('a run with `--until` has no warning about the end that it replaces', async () => {
  const file = temporaryFile('late.yaml', 'run: raft\nuntil: 1s\nevents: [{ at: 2s, crash: n1 }]');
  expect((await say(['run', file])).error).toContain('The scenario ends at 1s');
  expect((await say(['run', file, '--until', '3s'])).error).toBe('');
});
