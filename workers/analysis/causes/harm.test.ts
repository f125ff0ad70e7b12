import { expect, test } from 'vitest';
import { inOrder, type AddressedIntervention } from '../../core/model/intervention.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { KeyframeStore } from '../../core/tape/keyframes.ts';
import { Tape } from '../../core/tape/tape.ts';
import { actions, finish } from '../../dev/testing/small.ts';
import { readShort } from '../../io/scenarios/short/yaml.ts';
import { catalog, registry } from '../../protocols/registry.ts';
import { follow } from '../follow/follow.ts';
import { answerTapes } from './explained-answer.ts';

const { scenario: balanced } = readShort(
  `parts:
  users: { is: clients, rate: 40/s, calls: lb, timeout: 30s }
  lb: { is: balancer, calls: api }
  api: { is: service, count: 2, workers: 1, work: 30ms }
until: 20s`,
  registry,
);

/** The answer to the last of these actions. */
async function answerLast(all: readonly AddressedIntervention[], scenario = balanced) {
  const start = (interventions: readonly AddressedIntervention[]) =>
    Tape.start(
      {
        scenario,
        registry,
        seed: scenario.seed,
        interventions: inOrder([...scenario.interventions, ...interventions]),
      },
      new KeyframeStore(),
    );
  const wording = await catalog.keySteps({
    families: [],
    protocols: scenario.processes.map(({ protocol }) => protocol),
  });
  return finish(answerTapes(start(all.slice(0, -1)), start(all), null, wording));
}

test('the example of an edit names no fault that both designs have', async () => {
  const run = (connections: number) => {
    const edited = readShort(
      `parts:
  users: { is: clients, rate: 40/s, calls: api, timeout: 2s }
  api: { is: service, workers: 100, calls: db }
  reports: { is: service, calls: db }
  db: { is: database, connections: ${connections}, work: 70ms }
events: [{ at: 1s, crash: reports }]
until: 10s`,
      registry,
    ).scenario;
    return Tape.start(
      { scenario: edited, registry, seed: 1, interventions: edited.interventions },
      new KeyframeStore(),
    );
  };
  const wording = await catalog.keySteps({ families: [], protocols: ['service'] });
  const cause = JSON.stringify(finish(answerTapes(run(10), run(1), null, wording)).cause);
  expect(cause).toContain('queue at db');
  expect(cause).not.toContain('reports');
});

test('the example of a second crash does not blame the first for its wait for a quorum', async () => {
  const all = actions(
    [7 * MILLISECOND, { kind: 'crash', node: 'S5' }],
    [12 * MILLISECOND, { kind: 'crash', node: 'S1' }],
  );
  const { harm, cause } = await answerLast(all, await catalog.scenario('paxos-round'));
  expect(harm).toBe('waits');
  expect(JSON.stringify(cause)).not.toContain('S5');
});

test.each([
  ['ends with a timeout', '60/s', '2s', { kind: 'pause', node: 'api-2' }, 'frozen api-2'],
  ['is the only one', '2/s', '10s', { kind: 'cut', link: 'lb-api-2', position: 0.5 }, 'lb–api-2 is cut'],
] as const)('the example of the longest wait has that wait, also if it %s', async (_, rate, timeout, fault, reason) => {
  const { scenario } = readShort(
    `parts:
  users: { is: clients, rate: ${rate}, calls: lb, timeout: ${timeout} }
  lb: { is: balancer, calls: api }
  api: { is: service, count: 3, work: 10ms, calls: [db, pay] }
  pay: { is: service, count: 2 }
  db: { is: database, connections: 10, work: 20ms }
until: 20s`,
    registry,
  );
  const own = actions([3 * SECOND, { kind: 'crash', node: 'pay-2' }], [9 * SECOND, fault]);
  const { sentences, cause } = await answerLast(own, scenario);
  expect(sentences.map(({ key }) => key)).toContain('answer.work.longest');
  expect(JSON.stringify(cause)).toContain(reason);
});

test('a restarted sender is not blamed for the losses at a cut that hits all senders', async () => {
  const sensors = (await catalog.scenario('broker-sensors'))!;
  const own = actions([2 * SECOND, { kind: 'crash', node: 's2' }], [4 * SECOND, { kind: 'restart', node: 's2' }]);
  const { harm, cause } = await answerLast(own, sensors);
  expect([harm, cause]).toEqual(['remains', undefined]);
});

test('a restart of the only client is not given the outage of its crash', async () => {
  const own = actions([3 * SECOND, { kind: 'crash', node: 'C1' }], [3.25 * SECOND, { kind: 'restart', node: 'C1' }]);
  const { sentences } = await answerLast(own, await catalog.scenario('balance-round-robin'));
  expect(sentences.map(({ key }) => key)).not.toContain('answer.outage.ends');
});

test('a repair names a request that it spares the repaired fault', async () => {
  const { afterword } = await answerLast(
    actions([2 * SECOND, { kind: 'crash', node: 'lb' }], [5 * SECOND, { kind: 'restart', node: 'lb' }]),
  );
  expect(JSON.stringify(afterword)).toMatch(/Without the change.*lb is down/);
});

test('the request that a repair spares is not one that another fault has hit', async () => {
  const { harm, afterword = [] } = await answerLast(
    actions(
      [2 * SECOND, { kind: 'pause', node: 'api-1' }],
      [5 * SECOND, { kind: 'crash', node: 'api-2' }],
      [12 * SECOND, { kind: 'resume', node: 'api-1' }],
    ),
  );
  expect(harm).toBe('improves');
  expect(JSON.stringify(afterword)).not.toContain('api-2');
});

test('a restart is not said to spare a message the crash before it', async () => {
  const all = actions(
    [2 * SECOND, { kind: 'cut', link: 'broker-w1' }],
    [6 * SECOND, { kind: 'crash', node: 'broker' }],
    [9 * SECOND, { kind: 'restart', node: 'broker' }],
  );
  const { harm, afterword = [] } = await answerLast(all, await catalog.scenario('broker-work-queue'));
  expect(harm).toBe('improves');
  expect(JSON.stringify(afterword)).not.toContain('crashes');
});

test('a message that waits with or without a cut is not told of that cut', async () => {
  const system = readShort(
    `parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service, count: 2, publishes: mq/jobs }
  mq: { is: rabbitmq }
  worker: { is: service, consumes: mq/jobs }
until: 10s`,
    registry,
  ).scenario;
  const all = actions([SECOND, { kind: 'pause', node: 'worker' }], [2 * SECOND, { kind: 'cut', link: 'api-1-mq' }]);
  const afterword = JSON.stringify((await answerLast(all, system)).afterword);
  expect(afterword).toContain('worker is frozen');
  expect(afterword).not.toContain('is cut');
});

test('a loss at a cut that is repaired later is no example of what still goes wrong', async () => {
  const run = (work: string) => {
    const edited = readShort(
      `parts:
  users: { is: clients, rate: 20/s, calls: api, timeout: 200ms }
  api: { is: service, work: ${work} }
events: [{ at: 3s, cut: users-api, for: 500ms }]
until: 5s`,
      registry,
    ).scenario;
    const { interventions } = edited;
    return Tape.start({ scenario: edited, registry, seed: 1, interventions }, new KeyframeStore());
  };
  const wording = await catalog.keySteps({ families: [], protocols: ['service'] });
  const { harm, afterword } = finish(answerTapes(run('5ms'), run('5.1ms'), null, wording));
  expect([harm, afterword]).toEqual(['remains', undefined]);
});

test.each(['{ call: redis, otherwise: db }', '{ call: redis, optional: true }, { call: db }'])(
  'a dead part that a request gets past is not why it fails: %s',
  async (steps) => {
    const run = (timeout: string) => {
      const edited = readShort(
        `parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 30s }
  api: { is: service, workers: 100, timeout: ${timeout}, steps: [${steps}] }
  redis: { is: cache }
  db: { is: database }
events: [{ at: 1s, crash: redis }, { at: 2s, pause: db }]
until: 10s`,
        registry,
      ).scenario;
      const { interventions } = edited;
      return Tape.start({ scenario: edited, registry, seed: 1, interventions }, new KeyframeStore());
    };
    const wording = await catalog.keySteps({ families: [], protocols: ['service'] });
    const cause = JSON.stringify(finish(answerTapes(run('30s'), run('1s'), null, wording)).cause);
    expect(cause).toContain('frozen db');
    expect(cause).not.toContain('redis');
  },
);

test.each([
  ['waits', 2],
  ['fails', 0],
])('a request that %s at a cut is not told of a dead instance that its retry has avoided', async (fate, retries) => {
  const system = readShort(
    `parts:
  users: { is: clients, rate: 10/s, calls: lb, timeout: 2s }
  lb: { is: balancer, calls: api, retries: ${retries}, timeout: 1s }
  api: { is: service, count: 2, workers: 50, retries: 2, timeout: 30s, calls: [auth, db] }
  auth: { is: service, count: 2 }
  db: { is: database }
until: 6s`,
    registry,
  ).scenario;
  const all = actions([SECOND, { kind: 'crash', node: 'auth-1' }], [2 * SECOND, { kind: 'cut', link: 'api-2-db' }]);
  const { harm, cause } = await answerLast(all, system);
  expect(harm).toBe(fate);
  expect(JSON.stringify(cause)).toContain('api-2');
  expect(JSON.stringify(cause)).not.toContain('auth-1');
});

test('the example of a cut does not list an earlier cut nearby', async () => {
  const system = readShort(
    `parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service, workers: 50, timeout: 500ms, steps: [{ call: ads, optional: true, timeout: 50ms }, db] }
  ads: { is: service }
  db: { is: database }
until: 6s`,
    registry,
  ).scenario;
  const all = actions([SECOND, { kind: 'cut', link: 'api-ads' }], [2 * SECOND, { kind: 'cut', link: 'api-db' }]);
  expect(JSON.stringify((await answerLast(all, system)).cause)).toContain('The link api–db is cut.');
});

test('a request that hangs at a cut is not told of the dead cache that it could not fill', async () => {
  const system = readShort(
    `parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 30s }
  api: { is: service, workers: 99, timeout: 30s, steps: [{ call: redis, otherwise: db }, stock] }
  redis: { is: cache }
  db: { is: database }
  stock: { is: service }
until: 6s`,
    registry,
  ).scenario;
  const all = actions([SECOND, { kind: 'crash', node: 'redis' }], [2 * SECOND, { kind: 'cut', link: 'api-stock' }]);
  const cause = JSON.stringify((await answerLast(all, system)).cause);
  expect(cause).toContain('api–stock is cut');
  expect(cause).not.toContain('redis');
});

test.each([
  [
    'beside an optional call that fails later',
    `api: { is: service, workers: 99, timeout: 1s, steps: [{ parallel: [pay, { call: ads, optional: true, timeout: 100ms }] }] }
  ads: { is: service, work: 500ms, workers: 99 }
  pay: { is: service, workers: 99, calls: db }`,
  ],
  [
    'if its fallback comes too late',
    `api: { is: service, workers: 99, steps: [{ call: db, timeout: 1.9s, otherwise: backup }] }
  backup: { is: service, work: 2s, workers: 99 }`,
  ],
])('a frozen database is why a request fails, also %s', async (_case, parts) => {
  const system = readShort(
    `parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 2s }
  ${parts}
  db: { is: database }
until: 8s`,
    registry,
  ).scenario;
  const tape = Tape.start(
    { scenario: system, registry, seed: 1, interventions: actions([SECOND, { kind: 'pause', node: 'db' }]) },
    new KeyframeStore(),
  );
  const wording = await catalog.keySteps({ families: [], protocols: ['service'] });
  const query = { example: 'failed', from: 4 * SECOND, to: 8 * SECOND } as const;
  const { reasons, steps } = finish(follow(tape, query, wording, query.to))!;
  expect(JSON.stringify(reasons)).toContain('frozen db');
  expect(JSON.stringify(steps)).not.toContain('request.goes-on');
});
