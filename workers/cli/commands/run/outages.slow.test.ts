// Whole runs with something dead, cut off or overloaded, and with nothing wrong: state and outages must tell them apart.
import { describe, expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

type Family = {
  /** A scenario whose work takes `work` ms, and comes at `load` times what one worker can do. */
  readonly scenario: (work: number, load: number) => object;
  /** What serves the work. */
  readonly servers: readonly string[];
  /** Its work has a time, and can pile up. */
  readonly queues?: true;
};

const rate = (work: number, load: number): string => `${(1000 * load) / work}/s`;
const worker = (work: number) => ({ is: 'service', workers: 1, work: `${work}ms` });

const throughBroker = (is: string): Family => ({
  scenario: (work, load) => ({
    parts: {
      users: { is: 'clients', rate: rate(work, load), publishes: 'bus' },
      bus: { is, ...(is === 'kafka' && { brokers: 1, partitions: 1, 'session.timeout.ms': 6000 }) },
      worker: { ...worker(work), consumes: 'bus' },
    },
  }),
  servers: ['worker'],
  queues: true,
});

const store = (log: string): Family => ({
  scenario: () => ({ nodes: { s: 3, c: 2 }, run: { [log]: { on: 's', stateMachine: 'kv' }, kv: { servers: 's' } } }),
  servers: ['s1', 's2'],
});

const families: { readonly [name: string]: Family } = {
  system: {
    scenario: (work, load) => ({
      parts: { users: { is: 'clients', rate: rate(work, load), timeout: '0s', calls: 'api' }, api: worker(work) },
    }),
    servers: ['api'],
    queues: true,
  },
  balance: {
    scenario: (work, load) => ({
      nodes: ['c', 'lb', 's'],
      run: {
        balance: {
          balancers: 'lb',
          servers: ['s'],
          workers: 1,
          service: 'exponential',
          arrivals: 'poisson',
          serviceMean: `${work}ms`,
          rate: rate(work, load),
        },
      },
    }),
    servers: ['s'],
    queues: true,
  },
  patterns: {
    scenario: (work, load) => ({
      nodes: ['a', 'b'],
      run: {
        patterns: {
          senders: 'a',
          receivers: 'b',
          manner: 'asynchronous',
          room: 10_000,
          arrivals: 'poisson',
          handling: `${work}ms`,
          rate: rate(work, load),
        },
      },
    }),
    servers: ['b'],
    queues: true,
  },
  rabbitmq: throughBroker('rabbitmq'),
  kafka: throughBroker('kafka'),
  mqtt: throughBroker('mqtt'),
  raft: store('raft'),
  'multi-paxos': store('multi-paxos'),
  probes: {
    scenario: () => ({
      nodes: ['a', 'b', 'c'],
      links: { shape: 'line' },
      run: { dijkstra: {}, probe: { from: 'a', to: 'c', interval: '50ms', start: '1s' } },
    }),
    servers: ['b'],
  },
  'a cluster without clients': { scenario: () => ({ nodes: { s: 3 }, run: 'raft' }), servers: ['s1', 's2'] },
};

async function run(scenario: object, seed: number) {
  const { out, error } = await say([
    'run',
    temporaryFile('case.json', JSON.stringify(scenario)),
    '--seed',
    `${seed}`,
    '--no-digest',
    '--json',
  ]);
  if (out === '') throw new Error(error);
  const result = JSON.parse(out);
  const { offered, done, failed, overdue, pending } = result.headline;
  expect([done + failed + overdue + pending, Math.min(done, failed, overdue, pending) >= 0]).toEqual([offered, true]);
  return result;
}

describe.each(Object.entries(families))('%s', (_name, { scenario, servers, queues }) => {
  test('has no outage without faults, up to 85% load and with work from 1 ms to 10 s', async () => {
    const cases = queues
      ? [
          [1, 0.3, 200],
          [40, 0.85, 200],
          [10_000, 0.85, 10],
        ]
      : [[40, 1, 200]];
    for (const [seed, [work, load, count]] of cases.entries()) {
      const until = `${Math.round((count! * work!) / load!)}ms`;
      const { headline, outages } = await run({ ...scenario(work!, load!), until }, seed + 1);
      expect([work, outages, headline.failed + headline.overdue]).toEqual([work, [], 0]);
      expect(['healthy', 'idle']).toContain(headline.state);
    }
  });

  test.each([
    ['crash', 'restart'],
    ['partition', 'heal'],
  ])('suffers from a %s, and recovers after the %s', async (fault, repair) => {
    const events = [
      { at: '8s', [fault]: fault === 'partition' && servers.length > 1 ? servers.map((node) => [node]) : servers },
    ];
    const broken = await run({ ...scenario(20, 0.3), events, until: '11s' }, 1);
    expect(['stalled', 'failing']).toContain(broken.headline.state);
    expect(broken.outages).toMatchObject([{ to: null }]);
    // A message that is in the queue at the crash dates the outage a little earlier.
    expect(broken.outages[0].from / 1e9).toBeGreaterThan(7.9);
    expect(broken.outages[0].from / 1e9).toBeLessThan(8.4);
    const repaired = [...events, { at: '11s', [repair]: repair === 'heal' ? 'all' : servers }];
    const { headline, outages } = await run({ ...scenario(20, 0.3), events: repaired, until: '25s' }, 1);
    expect([headline.state, outages[0].from]).toEqual(['healthy', broken.outages[0].from]);
    expect(outages[0].to / 1e9).toBeGreaterThanOrEqual(11);
  });

  if (!queues) return;
  test('is not healthy at three times its capacity', async () => {
    const { headline, outages } = await run({ ...scenario(50, 3), until: '9s' }, 1);
    expect([headline.state, outages.at(-1).to]).toEqual(['falling-behind', null]);
    expect(headline.reliability).toBeLessThan(0.9);
  });
});
