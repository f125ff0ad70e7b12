import fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { readShort } from '../../io/scenarios/short/yaml.ts';
import { builtinScenarios, catalog, registry } from '../../protocols/registry.ts';
import type { Followed, FollowQuery, StepText } from '../../service/contract.ts';
import { createSimulator } from '../../service/simulator.ts';

const textOf = (text: StepText) => ('en' in text ? text.en : text.key);
const answerOf = ({ verdict, reasons }: Followed) => [verdict, ...reasons].map(textOf).join(' ');
const stepsOf = ({ steps }: Followed) => steps.map(({ sentence }) => textOf(sentence));
const sumOf = ({ spans }: Followed) => spans.reduce((sum, { duration }) => sum + duration, 0);

/** Plays a scenario as the page does. */
async function open(id: string | Scenario, set = {}) {
  const simulator = createSimulator(catalog);
  const opened = await simulator.open({ scenario: id, set });
  if (!opened.ok) throw new Error(opened.problem.key);
  const { run } = opened.value;
  onTestFinished(() => simulator.close(run));
  let branch = 0;
  const sent: string[] = [];
  const follow = (query: FollowQuery) => simulator.follow(run, branch, query);
  async function act(milliseconds: number, action: Intervention) {
    const at = { time: milliseconds * MILLISECOND, done: 0, order: branch + 10 };
    const made = await simulator.branch(run, branch, { kind: 'add', id: `own${branch}`, at, do: action });
    if (!made.ok) throw new Error(made.problem.key);
    if (action.kind === 'request') sent.push(`own${branch}`);
    branch = made.value.branch;
    return { followed: (await follow({ sent }))!, interventions: made.value.interventions };
  }
  async function send(milliseconds: number, node: string) {
    const { requests } = await simulator.requests(run, branch);
    return (await act(milliseconds, requests.find(({ action }) => action.node === node)!.action)).followed;
  }
  async function answer() {
    const result = await simulator.answer(run, branch, { kind: 'without' });
    if (!result.ok) throw new Error(result.problem.key);
    return result.value!;
  }
  return { act, send, follow, answer };
}

function isolate(id: string, node: string): Intervention {
  const { links } = builtinScenarios.find((each) => each.id === id)!.topology;
  return {
    kind: 'partition',
    cuts: links.filter(({ ends }) => ends.includes(node)).map((each) => ({ link: each.id })),
  };
}

test('a write in the minority is not committed, and is overwritten when the partition heals', async () => {
  const { act, send } = await open('raft-election');
  const links = ['S1-S4', 'S1-S5', 'S2-S4', 'S2-S5', 'S3-S4', 'S3-S5'];
  await act(300, { kind: 'partition', cuts: links.map((link) => ({ link })) });
  expect(answerOf(await send(1000, 'S4'))).toBe('Not committed. It is on 2 of 5 servers, and needs 3.');
  expect(answerOf(await send(1100, 'S5'))).toMatch(/^Refused. S5 does not lead. As far as it knows, S4 does.$/);
  expect(answerOf(await send(1200, 'S2'))).toMatch(/^Committed after/);
  const { followed } = await act(1500, { kind: 'heal', links });
  expect(stepsOf(followed).at(-1)).toMatch(/^It is overwritten at S4 and S5/);
  expect((await act(3000, { kind: 'crash', node: 'S1' })).followed).toBeNull();
});

test('a write across routers has no step for the hops of its copies', async () => {
  const { act, send } = await open('raft-backbone');
  await act(12_000, { kind: 'crash', node: 'CHIN' });
  expect(stepsOf(await send(13_500, 'DNVR')).join()).toMatch(/^(?!.*forwards).*commits it/);
});

test('a ping across a split is not said to meet a table that is out of date', async () => {
  const ring = await open('routing-ring');
  await ring.act(8001, { kind: 'cut', link: 'R2-R3' });
  expect(answerOf(await ring.send(11_010, 'R2'))).not.toMatch(/out of date/);
});

test('an entry behind the end of the new leader’s log is said to be deleted for that', async () => {
  const { act, send } = await open('raft-leader-crash');
  const links = ['S1-S2', 'S1-S3', 'S1-S4', 'S1-S5'];
  await act(1000, { kind: 'partition', cuts: links.map((link) => ({ link })) });
  await send(1020, 'S1');
  const { followed } = await act(1700, { kind: 'heal', links });
  expect(stepsOf(followed).at(-1)).toBe('S1 deletes it, since the new leader’s log differs.');
});

test('a request that fails after retries says how many there were', async () => {
  const { follow } = await open('system-retry-amplification');
  const followed = (await follow({ example: 'failed', from: 0, to: 6 * SECOND }))!;
  expect(answerOf(followed)).toMatch(/Its retry count is \d\d\.$/);
  expect(stepsOf(followed)).toContain('api retries its call to db.');
});

describe('a retry that waits behind its first attempt', () => {
  // Each request holds the only worker for 1 s. Two are sent at 0.1 s, so the second is worked on from 1.1 s.
  async function sendSecond(timeout: string) {
    const system = `parts:
  users: { is: clients, rate: 0.001/s, calls: api, timeout: ${timeout}, retries: 1 }
  api: { is: service, workers: 1, work: 1s, distribution: constant }`;
    const { send } = await open(readShort(system, registry).scenario);
    await send(100, 'users');
    const followed = await send(100, 'users');
    const secondsOf = (wanted: string) =>
      sumOf({ ...followed, spans: followed.spans.filter(({ kind }) => kind === wanted) }) / SECOND;
    return { followed, secondsOf };
  }

  test('is not credited with the work on that attempt', async () => {
    const { followed, secondsOf } = await sendSecond('1.6s');
    expect(followed.outcome).toBe('done');
    expect(secondsOf('work')).toBeCloseTo(1, 2);
    expect(secondsOf('queue')).toBeCloseTo(0.4, 1);
  });

  test('is not ended by the late answer to that attempt', async () => {
    const { followed, secondsOf } = await sendSecond('1.1s');
    expect(answerOf(followed)).toMatch(/^Failed.*api/);
    expect(secondsOf('work')).toBe(0);
  });
});

async function followFirst(parts: string) {
  const { follow } = await open(readShort(parts, registry).scenario);
  return (await follow({ example: 'slowest', from: 0, to: 3 * SECOND }))!;
}

test('a node that ends one copy of a request as it begins the next has done both', async () => {
  const followed = await followFirst(`parts:
  users: { is: clients, trace: 0.1s, calls: api, timeout: 60s }
  api: { is: service, steps: [{ parallel: [db, db] }, { call: pay }] }
  db: { is: service, workers: 1, work: 50ms, distribution: constant }
  pay: { is: service }
events: [{ at: 0s, pause: pay }]`);
  expect(answerOf(followed)).not.toContain('db');
  expect(followed.spans.at(-1)).toMatchObject({ where: 'pay', kind: 'wait' });
});

test('a cache that answers two attempts at once does not hide the timeout of the first', async () => {
  const followed = await followFirst(`parts:
  users: { is: clients, trace: 0.1s, calls: api, timeout: 400ms, retries: 1, keys: 1 }
  api: { is: service, calls: cache }
  cache: { is: cache, keys: 1, coalescing: true, calls: db }
  db: { is: database, work: 600ms, distribution: constant }`);
  expect(sumOf({ ...followed, spans: followed.spans.filter(({ where }) => where === 'users') })).toBeGreaterThan(
    400 * MILLISECOND,
  );
});

test('a write to a frozen leader waits unread, and one that outlives its leader waits for the election', async () => {
  const frozen = await open('raft-election');
  await frozen.act(900, { kind: 'pause', node: 'S4' });
  expect(answerOf(await frozen.send(1000, 'S4'))).toMatch(/^Not started after .* The frozen S4 does not read it.$/);
  const { send, act } = await open('raft-election');
  await send(1000, 'S4');
  expect(answerOf((await act(1009, { kind: 'crash', node: 'S4' })).followed)).toMatch(/^Committed.*election/);
});

test('a message that its consumer has dropped waits at the dead broker', async () => {
  const { send, act } = await open('broker-work-queue');
  await send(1000, 'shop');
  const { followed } = await act(1050, { kind: 'crash', node: 'broker' });
  expect(followed.spans.at(-1)).toMatchObject({ where: 'broker', kind: 'wait' });
  expect(followed.spans).toContainEqual(expect.objectContaining({ where: 'w1', kind: 'queue' }));
});

test('a poison message ends as a dead letter, and its time at the consumers is no time in the queue', async () => {
  const { follow } = await open('broker-poison');
  const followed = (await follow({ example: 'failed', from: 0, to: 10 * SECOND }))!;
  expect(answerOf(followed)).toMatch(/dead-letter/);
  expect(answerOf(followed)).not.toMatch(/in the queue/);
  expect(sumOf({ ...followed, spans: followed.spans.filter(({ kind }) => kind === 'queue') })).toBeLessThan(
    followed.delay / 2,
  );
});

test('a message that dies unsent with its sender names the crash', async () => {
  const { send, act, follow } = await open('message-slow-subscriber');
  const { unit } = await send(1000, 'shop');
  await act(1100, { kind: 'crash', node: 'shop' });
  expect(answerOf((await follow({ unit, hasActed: false }))!)).toMatch(/lost in the crash of shop/);
});

test('a ping takes the way there and back, and is lost at a link that is cut ahead of it', async () => {
  const { act, send } = await open('routing-two-ways');
  const ping = await send(12_000, 'A');
  const way = ping.spans.filter(({ kind }) => kind === 'propagation').map(({ where }) => where);
  expect(ping.steps.at(-1)!.way!.map(({ from }) => from)).toEqual(['C', 'B']);
  expect(way).toEqual(['A → C', 'C → B', 'B → C', 'C → A']);
  const { followed } = await act(12_021, { kind: 'cut', link: 'C-B' });
  expect(answerOf(followed)).toMatch(/^Failed after .* Ping 1 for B is lost at the cut link C–B.$/);
});

test('a proposal without a majority says how many acceptors it lacks', async () => {
  const { act, send } = await open('paxos-round');
  for (const node of ['S3', 'S4']) await act(1, { kind: 'crash', node });
  expect(answerOf(await send(5, 'S2'))).toMatch(/1 of 3 acceptors, and needs 2/);
});

test('a message whose copies are all lost is never said to be acknowledged', async () => {
  const { send, act } = await open('message-delivery');
  await send(2000, 'shop');
  const { followed } = await act(2001, { kind: 'cut', link: 'shop-bank' });
  expect(followed.outcome).toBe('failed');
  expect(stepsOf(followed).join()).not.toMatch(/patterns.acknowledged|receives the ack/);
});

test('a request is followed through all parts', async () => {
  const { follow } = await open('system-checkout');
  const { spans } = (await follow({ example: 'slowest', from: 2 * SECOND, to: 3 * SECOND }))!;
  expect(spans.flatMap(({ kind, where }) => (kind === 'work' ? where : [])).join()).toMatch(/^api-\d,cache,db$/);
});

test('a client that asks for the lock is followed until it has it', async () => {
  const followed = await (await open('coordination-lock')).send(5000, 'C');
  expect(answerOf(followed)).toMatch(/^It gets the lock after 8.26 s/);
  expect(stepsOf(followed).at(-1)).toBe('zookeeper.lock.sentence');
  expect(followed.isTimed && sumOf(followed)).toBeCloseTo(8.26 * SECOND, -7);
});

test('a confirmed write is followed to the failover that loses it', async () => {
  const { send } = await open('application-lost-write');
  expect(answerOf(await send(1350, 'shop'))).not.toMatch(/replication.kept/);
  expect(answerOf(await send(2350, 'shop'))).toMatch(
    /^Lost, although it was confirmed after 10 ms. invariant.replication.kept.broken/,
  );
  expect(answerOf(await send(2351, 'shop'))).toMatch(/^Refused/);
});

test('a message that a crash hands back has spent its time at that consumer', async () => {
  const rabbit = await (await open('broker-work-queue')).send(1900, 'shop');
  expect(stepsOf(rabbit)).toContain('w1 crashes while it has it.');
  expect(rabbit.spans).toContainEqual({ where: 'w1', kind: 'queue', duration: expect.closeTo(390 * MILLISECOND, -6) });
  const { send, act } = await open('broker-partitions');
  await send(1200, 'shop');
  const { followed } = await act(1250, { kind: 'crash', node: 'c2' });
  expect(followed.spans).toContainEqual(expect.objectContaining({ where: 'c2', kind: 'queue' }));
});

test('a message that is lost with its connection ends with that event', async () => {
  const { send, act } = await open('broker-sensors');
  await act(4500, { kind: 'cut', link: 'broker-screen' });
  expect(answerOf(await send(4500, 's1'))).toMatch(/^Failed .* The connection .* is down/);
});

test('a message that its sender holds back says so', async () => {
  const followed = await (await open('message-slow-subscriber')).send(250, 'shop');
  expect(answerOf(followed)).toMatch(/It waited 1.05 s at shop.$/);
});

test('a message that only some receivers handle says how many', async () => {
  const { send, act } = await open('broker-slow-subscriber');
  await act(500, { kind: 'crash', node: 'phone' });
  expect(answerOf(await send(600, 'camera'))).toMatch(/^Handled by only 1 of 2 receivers/);
});

test('a ping that a stale route loses is followed until the router gives the route up', async () => {
  const { send, act } = await open('routing-two-ways');
  await act(12_000, { kind: 'crash', node: 'C' });
  const followed = await send(12_001, 'A');
  expect(answerOf(followed)).toMatch(/table of A was out of date/);
  expect(stepsOf(followed).at(-1)).toBe('Only now does A give up that route.');
});

test('a lost write is offered as an example', async () => {
  const { follow } = await open('application-two-primaries');
  expect(answerOf((await follow({ example: 'lost', from: 0, to: 5 * SECOND }))!)).toMatch(/^Lost, although/);
});

test('an overdue message is offered before anything has failed', async () => {
  const { follow } = await open('broker-dead-leader');
  expect(await follow({ example: 'overdue', from: 0, to: 8 * SECOND })).toMatchObject({ outcome: 'waiting' });
});

test('a busy proposer says that it ignores a further value', async () => {
  const { act, send } = await open('paxos-round');
  for (const node of ['S4', 'S5']) await act(0, { kind: 'crash', node });
  expect(answerOf(await send(1000, 'S2'))).toMatch(/^Refused. S2 is still trying/);
});

test('a read tells its value and its wait for a session, apart from a write that waits with it', async () => {
  const { act, send } = await open('raft-chaos');
  await send(420, 'C1');
  const request = { kind: 'operation', operation: { op: 'get', key: 'x' } };
  const { followed } = await act(421, { kind: 'request', node: 'C1', process: 'kv', request });
  expect(answerOf(followed)).toMatch(/^It reads x = 1, .* until C1 could send it.$/);
});

test.each([
  ['balance-turns', 'C1'],
  ['raft-retry', 'C1'],
  ['paxos-multi', 'S1'],
  ['message-slow-subscriber', 'shop'],
  ['broker-work-queue', 'shop'],
  ['broker-partitions', 'shop'],
  ['broker-sensors', 's1'],
  ['system-connection-pool', 'users'],
])('in %s, two requests at one instant are told apart, and a packet leads back to its own', async (id, node) => {
  const { send, follow } = await open(id);
  const first = await send(1200, node);
  const second = await send(1200, node);
  expect(second.unit).not.toEqual(first.unit);
  const example = (await follow({ example: 'typical', from: 0, to: 1200 * MILLISECOND }))!;
  const { packets, last } = example.steps.find((step) => step.packets.length > 0)!;
  expect((await follow({ packet: packets[0]!, event: last.event }))?.unit.since).toBe(example.unit.since);
});

/** By scenario, the slots by which its notes name a unit. */
const naming = {
  'routing-ring': ['number'],
  'balance-turns': ['client', 'request'],
  'raft-retry': ['client', 'request'],
  'paxos-multi': ['slot'],
  'message-delivery': ['message'],
  'broker-work-queue': ['origin', 'number'],
  'application-lost-write': ['client', 'number'],
  'application-two-primaries': ['number'],
  'coordination-old-read': ['session', 'cxid'],
  'system-connection-pool': ['trace'],
};

const namesIn = ({ effects }: TapeEvent, slots: string[]) =>
  effects.flatMap((effect) =>
    effect.kind === 'note' && slots.every((slot) => slot in effect.args) ? JSON.stringify(effect.args, slots) : [],
  );

describe.each(Object.entries(naming))('%s with a random fault', (id, slots) => {
  const scenario = builtinScenarios.find((each) => each.id === id)!;
  const { nodes, links } = scenario.topology;
  const faults = fc.constantFrom<Intervention>(
    ...nodes.flatMap(({ id: node }) => (['crash', 'pause'] as const).map((kind) => ({ kind, node }))),
    ...links.map(({ id: link }) => ({ kind: 'cut', link }) as const),
  );
  const start = Math.ceil(scenario.opening.time / MILLISECOND);
  const cases = fc.sample(fc.tuple(faults, fc.integer({ min: start + 1, max: start + 1000 })), { seed: 1, numRuns: 3 });

  test.each(cases)(
    '%j at %i ms: the examples agree with the figures, and each tells of one unit',
    async (fault, at) => {
      const { act, follow } = await open(id);
      const { interventions } = await act(at, fault);
      const to = at * MILLISECOND + 2 * SECOND;
      const kernel = new Kernel({ scenario, registry, interventions, seed: scenario.seed });
      const events: TapeEvent[] = [];
      for (let event; (event = kernel.step(to));) events.push(event);
      const { done, failed, delays } = kernel.folds.outcomes(kernel.world);
      const all = [];
      for (const example of ['slowest', 'typical', 'failed'] as const) all.push(await follow({ example, from: 0, to }));
      expect(all[0]?.delay ?? 0).toBeGreaterThanOrEqual(delays.max);
      expect([all[1]?.outcome === 'done', all[2]?.outcome === 'failed']).toEqual([done > 0, failed > 0]);
      for (const followed of all.filter((each) => each !== null)) {
        expect(sumOf(followed)).toBe(followed.delay);
        expect([answerOf(followed), ...stepsOf(followed)].join(' ')).not.toMatch(/[{}]|undefined|NaN/);
        const named = followed.steps
          .flatMap(({ first }) => events[first.event] ?? [])
          .map((event) => namesIn(event, slots));
        const [first = [''], ...others] = named.filter((names) => names.length > 0);
        expect(first.some((name) => others.every((names) => names.includes(name)))).toBe(true);
      }
    },
  );
});

test('a ping in a routing loop names the loop, and goes round it once in its steps', async () => {
  const followed = await (await open('routing-ring')).send(11_044, 'R1');
  expect(answerOf(followed)).toMatch(/The tables of R1 and R5 form a routing loop/);
  expect(new Set(stepsOf(followed)).size).toBe(followed.steps.length);
});

test('a message that its sender holds back has no step before it is published', async () => {
  const { act, send } = await open('message-slow-subscriber');
  await act(249, { kind: 'cut', link: 'orders-mail' });
  const first = await send(3000, 'shop');
  const second = await send(3000, 'shop');
  expect(second.steps[0]!.first.event).toBeGreaterThan(first.steps[0]!.first.event);
});

describe('an answer states the protocol’s result', () => {
  test('a value that a majority has accepted is chosen, although its proposer dies before it knows', async () => {
    const { act, answer } = await open('paxos-round');
    await act(1, { kind: 'crash', node: 'S2' });
    await act(150, { kind: 'crash', node: 'S1' });
    expect((await answer()).sentences[0]).toEqual({
      key: 'answer.outcome.unlearnt',
      args: { outcome: 'tea' },
      about: 'result',
    });
  });

  test('a frozen program without routes is not said to forward packets', async () => {
    const { act, answer } = await open('message-wait-or-send');
    await act(20, { kind: 'pause', node: 'truck' });
    expect((await answer()).sentences.map(({ key }) => key)).not.toContain('answer.route.frozen');
  });

  test('a record that no consumer fetches is queued at its broker', async () => {
    const { act, send } = await open('broker-partitions');
    for (const node of ['c1', 'c2']) await act(1000, { kind: 'crash', node });
    expect(answerOf(await send(2010, 'shop'))).toMatch(/still in the queue at b\d.$/);
  });

  test('the crash of its client is the last step of a request', async () => {
    const { act, send } = await open('balance-turns');
    await send(1010, 'C1');
    const { followed } = await act(1020, { kind: 'crash', node: 'C1' });
    expect(stepsOf(followed).at(-1)).toBe('It is lost in the crash of C1.');
  });

  test('less is sent because a sender is down', async () => {
    const { act, answer } = await open('balance-turns');
    await act(230, { kind: 'crash', node: 'C1' });
    expect((await answer()).sentences[0]).toEqual({ key: 'answer.sender.down', args: { node: 'C1' }, about: 'result' });
  });

  test('a better policy takes load from the slow server', async () => {
    const { act, answer } = await open('balance-unequal');
    await act(1000, { kind: 'configure', node: 'LB', process: 'balance', set: { policy: 'least-connections' } });
    expect((await answer()).sentences[0]).toMatchObject({ key: 'answer.balancer.shift', args: { from: 'S4' } });
  });

  test('a frozen router loses nothing, because it still forwards', async () => {
    const { act, answer } = await open('routing-two-ways');
    await act(12_000, { kind: 'pause', node: 'C' });
    expect((await answer()).sentences).toContainEqual({
      key: 'answer.route.frozen',
      args: { node: 'C' },
      about: 'result',
    });
  });

  test('a request at a frozen node waits for that node alone, until the time that its answer names', async () => {
    const { act, send } = await open('raft-election');
    await act(300, { kind: 'cut', link: 'S1-S2' });
    await act(400, { kind: 'pause', node: 'S1' });
    const followed = await send(500, 'S1');
    expect(followed.reasons.map(textOf)).toEqual(['The frozen S1 does not read it.']);
    expect(followed.answerAt?.time).toBe(500 * MILLISECOND + followed.delay);
  });
});

test('a request is followed although an earlier action lies later in the run', async () => {
  const { act, send } = await open('raft-election');
  await act(3000, { kind: 'crash', node: 'S1' });
  expect(answerOf(await send(1000, 'S4'))).toMatch(/^Committed after/);
});

test('a try that is repeated is one step', async () => {
  const { act, send } = await open('system-cache-stampede');
  await act(0, { kind: 'cut', link: 'users-cache' });
  expect(stepsOf(await send(100, 'users')).filter((step) => step.startsWith('service.connect'))).toHaveLength(1);
});

test('a ping finds the routing loop of a count to infinity', async () => {
  const { send } = await open('routing-count-to-infinity');
  expect(answerOf(await send(92_000, 'A'))).toMatch(/^Failed .* The tables of A and B form a routing loop.$/);
});

test('the retransmissions that one cut loses are one step', async () => {
  const { send } = await open('broker-sensors');
  const steps = stepsOf(await send(5000, 's2'));
  expect(steps.filter((step) => step.includes('lost at the cut'))).toHaveLength(1);
});

test('a restarted Kafka broker brings its replicas back in sync', async () => {
  const { act, answer } = await open('broker-partitions');
  await act(500, { kind: 'crash', node: 'b3' });
  await act(14_000, { kind: 'restart', node: 'b3' });
  expect((await answer()).sentences[0]).toEqual({
    key: 'answer.partition.in-sync',
    args: { now: 9, before: 6 },
    about: 'result',
  });
});

test('the time of a fan-out goes to the frozen shard, and not to the last that has answered', async () => {
  const { act, send } = await open('system-fan-out');
  await act(10_500, { kind: 'pause', node: 'shard-7' });
  expect((await send(10_600, 'users')).spans.at(-1)).toMatchObject({ where: 'shard-7', kind: 'wait' });
});

test('the calls of a fan-out are one step, and so is the work on them', async () => {
  const { send } = await open('system-fan-out');
  const steps = stepsOf(await send(1000, 'users'));
  expect(steps.slice(2, 4)).toEqual(['search calls 8 nodes in parallel.', '8 nodes work on it.']);
});

test('a dead consumer is not blamed for a message in a queue that it never reads', async () => {
  const { act, send } = await open('broker-topic-exchange');
  await act(1000, { kind: 'crash', node: 'w2' });
  expect(answerOf(await send(10_000, 'shop'))).toBe(
    'Handled by only 1 of 3 receivers. It stays in a queue that has no consumer.',
  );
});

test('the wait of a write at a frozen leader counts in its delay', async () => {
  const { act, follow } = await open('paxos-multi');
  await act(150, { kind: 'pause', node: 'S1', for: 90 * MILLISECOND });
  const slowest = (await follow({ example: 'slowest', from: 0, to: SECOND }))!;
  expect(slowest.delay).toBeGreaterThan(60 * MILLISECOND);
  expect(sumOf(slowest)).toBe(slowest.delay);
});

test('a crashed client is named, although its own failures are spared', async () => {
  const { act, answer } = await open('paxos-failover');
  await act(1127, { kind: 'crash', node: 'C1' });
  expect((await answer()).sentences).toContainEqual({
    key: 'answer.sender.down',
    args: { node: 'C1' },
    about: 'result',
  });
});

test('leaders that keep deposing each other are told, and writes of the past are not', async () => {
  const { act, answer } = await open('raft-leader-crash');
  await act(2019, isolate('raft-leader-crash', 'S3'));
  await act(2020, { kind: 'cut', link: 'S2-S4' });
  await act(2444, { kind: 'restore', link: 'S3-S4' });
  const keys = (await answer()).sentences.map(({ key }) => key);
  expect(keys).toContain('answer.leader.lost');
  expect(keys).not.toContain('answer.sender.fixed');
});

test('a new leader’s first commit fails no write that waits at the frozen one', async () => {
  const { act, follow } = await open('raft-prevote');
  await act(3290, { kind: 'pause', node: 'S1' });
  expect(await follow({ example: 'failed', from: 0, to: 6 * SECOND })).toBeNull();
});

test('a request that times out in a queue names that queue', async () => {
  const { act, send } = await open('system-checkout');
  await act(3000, { kind: 'crash', node: 'api-2' });
  await act(6375, { kind: 'cut', link: 'cache-db' });
  await act(22_375, { kind: 'restore', link: 'cache-db' });
  expect(answerOf(await send(28_375, 'users'))).toMatch(/^Failed after 10 s.* it was in the queue at db.$/);
});

test('a crash that delays a message is one of its steps, although the message never comes near it', async () => {
  const { act, send } = await open('broker-work-queue');
  await send(1900, 'shop');
  expect(stepsOf((await act(1905, { kind: 'crash', node: 'w2' })).followed)).toContain('w2 crashes.');
});

test('a proposal that is outbid again and again is not said to wait for a frozen acceptor', async () => {
  const { act, send } = await open('paxos-round');
  await act(9, { kind: 'crash', node: 'S3' });
  await send(10, 'S2');
  await act(50, { kind: 'pause', node: 'S4' });
  const { followed } = await act(3000, { kind: 'restart', node: 'S3' });
  expect(answerOf(followed)).toMatch(/^Still waiting after .* Acceptors refuse it for higher ballots\./);
});

test('a frozen consumer that has given up its partition is not said to keep it', async () => {
  const { act, answer } = await open('broker-partitions');
  await act(1000, { kind: 'crash', node: 'c1' });
  await act(2000, { kind: 'crash', node: 'b2' });
  await act(3000, { kind: 'restart', node: 'c1' });
  await act(4000, { kind: 'pause', node: 'c2' });
  expect((await answer()).sentences.map(({ key }) => key)).not.toContain('answer.reader.waiting');
});

test('a rebalance is said to wait for its frozen member', async () => {
  const { act, answer } = await open('broker-rebalance', { 'session.timeout.ms': 120_000, publishRate: 1 });
  await act(4950, { kind: 'pause', node: 'c1' });
  expect((await answer()).sentences[0]).toEqual({
    key: 'answer.rebalance.waiting',
    args: { nodes: ['c1'] },
    about: 'result',
  });
});

test('a back-off names the dead part that is tried again', async () => {
  const system = `parts:
  users: { is: clients, rate: 5/s, calls: api }
  api: { is: service, retries: 2, calls: db }
  db: { is: database }`;
  const { act, send } = await open(readShort(system, registry).scenario);
  await act(1000, { kind: 'crash', node: 'db' });
  const { spans } = await send(2000, 'users');
  const backOffs = spans.filter(({ timer }) => timer?.timer.startsWith('back-off'));
  expect(backOffs.map(({ retriedAt }) => retriedAt)).toEqual(['db', 'db']);
});

test('a write that an etcd follower forwards is followed to its commit', async () => {
  const cluster = 'nodes: 3\nrun: { raft: { like: etcd } }\nevents: [{ at: 10ms, request: campaign, on: n1 }]';
  const { send } = await open(readShort(cluster, registry).scenario);
  expect(answerOf(await send(1000, 'n2'))).toMatch(/^Committed after 3(\.\d+)? ms/);
});
