// What `try --with` answers after several actions in a row.
import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

/** @param actions each with its time, its kind, its node or link, and optionally a cost or the position of a cut */
async function tryActions(scenario: string, actions: readonly string[], ...options: string[]) {
  const listed = actions.map((action) => {
    const [at, kind, id, position] = action.split(' ');
    if (kind === 'cost') return { at, do: { kind: 'set-link', link: id, set: { cost: Number(position) } } };
    if (kind === 'cut') return { at, do: { kind, link: id, position: Number(position ?? 0.5) } };
    return { at, do: kind === 'restore' ? { kind, link: id } : { kind, node: id } };
  });
  const file = temporaryFile('actions.json', JSON.stringify(listed));
  return JSON.parse((await say(['try', scenario, '--with', file, '--json', ...options])).out);
}

const answerTo = async (...args: Parameters<typeof tryActions>): Promise<string> => (await tryActions(...args)).answer;
const outageOf = async (...args: Parameters<typeof tryActions>): Promise<{ without: number; with: number }> =>
  (await tryActions(...args)).figures.find(({ name }: { name: string }) => name === 'outageMs');
const stepsOf = async (...args: Parameters<typeof tryActions>): Promise<string[]> =>
  (await tryActions(...args)).keySteps.map(({ text }: { text: string }) => text);

test.each([
  ['balance-turns', '1s crash S1', '2s crash S3', '3s crash S2'],
  ['balance-turns', '230ms crash C1'],
  ['balance-round-robin', '7s cut C1-LB', '8s crash S1'],
  ['balance-round-robin', '7s cut C1-LB', '8s restore C1-LB'],
  ['balance-round-robin', '2s pause S2', '5s resume S2'],
  ['message-slow-subscriber', '1391ms crash print'],
  ['raft-election', '1s crash S2'],
  ['raft-election', '1s crash S4', '1s crash S1', '2s crash S2'],
  ['paxos-round', '20ms crash S4'],
  ['paxos-multi', '0.5s pause S1', '1.625s resume S1', '5s crash S3'],
  ['commit-two-phase', '40ms crash TM'],
  ['routing-textbook', '1s cut u-x'],
  ['routing-two-ways', '5s cut A-C', '20s restore A-C'],
  ['routing-two-ways', '12s pause C', '13s cut A-D'],
  ['broker-partitions', '2s crash b1'],
  ['broker-work-queue', '3s pause w2'],
  ['system-checkout', '3s crash cache', '4125ms pause db'],
  ['algorithm-echo', '10ms cut n1-n2'],
])('the whole answer in %s after %s', async (scenario, ...actions) => {
  const { answer, keySteps, figures } = await tryActions(scenario, actions);
  const steps = keySteps.map(({ time, text }: { time: number; text: string }) => `${(time / 1e9).toFixed(3)} ${text}`);
  const counts = figures
    .filter(({ name }: { name: string }) => /^(doneInTime|late|failed|overdue|pending)$/.test(name))
    .map((row: { name: string; without: number; with: number }) => `${row.name} ${row.without} → ${row.with}`);
  expect([actions.join(', '), answer, counts.join(', '), ...steps].join('\n')).toMatchSnapshot();
});

const ZONES = `parts:
  users: { is: clients, rate: 10/s, calls: lb }
  lb: { is: balancer, calls: orders, retries: 1 }
  orders: { is: service, count: 2, region: [a, b], publishes: mq/o }
  mq: { is: rabbitmq, brokers: 3, region: [a, b], default_queue_type: quorum }
  mailer: { is: service, count: 2, region: [a, b], consumes: mq/o }
until: 8s
`;

test('each part of a zone harms as many units alone as run counts for the crash of its instances', async () => {
  const ask = async (command: string, more: string) =>
    JSON.parse((await say([command, temporaryFile('zones.yaml', ZONES + more), '--json'])).out);
  const { alone } = await ask('try', 'suggestion: { at: 3s, do: { crash: a } }');
  const { overdue } = (await ask('run', 'events: [{ at: 3s, crash: [mq-1, mq-3] }]')).groups.mailer;
  expect(overdue).toBeGreaterThan(30);
  expect(alone).toEqual([
    { target: 'mq', harmed: overdue },
    { target: 'orders', harmed: 0 },
    { target: 'mailer', harmed: 0 },
  ]);
});

test('an action on one part has no runs of parts alone', async () => {
  expect(await tryActions(temporaryFile('zones.yaml', ZONES), ['3s crash mailer-1'])).not.toHaveProperty('alone');
});

test('an answer waits for the dead interval also if an earlier outage has ended after the action', async () => {
  const answer = await answerTo('routing-two-ways', ['5s cut A-C', '6s pause D']);
  expect(answer).toMatch(/^There is no working route from A to B\./);
});

test('the answer to a resume waits for the dead interval in the run without it', async () => {
  expect(await answerTo('routing-ring', ['12s pause R4', '16s resume R4'])).toMatch(/^R1 can reach R2\./);
});

test.each(['2s', '2.1s', '2.2s', '2.3s'])('an outage from %s is as long in the answer as in run', async (at) => {
  const parts =
    'users: { is: clients, rate: 90/s, writes: 100%, calls: db }, db: { is: database, count: 2, failover: 300ms }';
  const design = temporaryFile('design.yaml', `{ parts: { ${parts} }, until: 6s }`);
  const actions = temporaryFile('crash.json', JSON.stringify([{ at, do: { kind: 'crash', node: 'db-1' } }]));
  const [, milliseconds] = /\(0\.(\d+) s\)/.exec((await say(['run', design, '--with', actions])).out)!;
  expect((await outageOf(design, [`${at} crash db-1`])).with).toBeCloseTo(Number(milliseconds!.padEnd(3, '0')), 0);
});

test('a written answer gives an outage the length that run prints', async () => {
  const [, milliseconds] = /\(0\.(\d+) s\)/.exec((await say(['run', 'paxos-beside-raft'])).out)!;
  expect((await say(['try', 'paxos-beside-raft'])).out).toContain(`${milliseconds!.padEnd(3, '0')} ms with Raft`);
});

test('the answer names every partition that changes its leader', async () => {
  const answer = await answerTo('broker-partitions', ['0.3s crash b1', '77s crash b2', '82s restart b1']);
  expect(answer).toMatch(/Leadership of orders-0, orders-1 ends up with b/);
});

test('the time until a new leader is that between the instants that run prints', async () => {
  const file = temporaryFile('crash.json', JSON.stringify([{ at: '1s', do: { kind: 'crash', node: 'S1' } }]));
  expect((await say(['run', 'paxos-multi', '--with', file])).out).toContain('from 1 s to 1.162 s');
  expect(await answerTo('paxos-multi', ['1s crash S1'])).toContain('162 ms after the crash');
});

test('a cost of one direction is told as that', async () => {
  const action = { kind: 'set-link', link: 'DNVR-KSCY', from: 'KSCY', set: { cost: 9000 } };
  const file = temporaryFile('cost.json', JSON.stringify([{ at: '11s', do: action }]));
  const { out } = await say(['try', 'routing-abilene', '--with', file]);
  expect(out).toContain('The cost of Kansas City → Denver is now 9000.');
});

const SPIKE = `parts:
  fans:
    is: clients
    rate: [{ at: 9s, rate: 20/s }, { at: 9s, rate: 90/s }, { at: 12s, rate: 90/s }, { at: 12s, rate: 20/s }]
    calls: site
  site: { is: service, workers: 1, steps: [{ work: 20ms }, db, { call: audit, async: true }] }
  db: { is: database, count: 2, failover: 4s, work: 1ms }
  audit: { is: service, work: 5ms }
until: 25s`;

test('an outage that the run has anyway is in both columns', async () => {
  const outage = await outageOf(temporaryFile('spike.yaml', SPIKE), ['3s crash db-1']);
  expect(outage.without).toBeGreaterThan(1000);
  expect(Math.floor((outage.with - outage.without) / 1000)).toBe(4);
});

test('an answer that a failed check is mended names the check that still fails', async () => {
  const answer = await answerTo('maelstrom-broadcast', ['3s crash n1', '8s restart n1']);
  expect(answer).toMatch(/^This no longer happens: .*\. .*, with or without the change\./);
});

test('a step that is an earlier action of the user says so', async () => {
  const steps = await stepsOf('broker-work-queue', ['1900ms crash w2', '1s cut shop-broker']);
  expect(steps).toContain('Your earlier action: w2 crashes.');
});

test('a cut beside the route of the traffic says that this route stays', async () => {
  expect(await answerTo('routing-abilene', ['10.3s cut HSTN-LOSA'])).toMatch(
    /^The route from Seattle to New York ends up the same as without the change\. The route from .* ends up going through/,
  );
});

test('without a route for the traffic, a cut is told by another route that it moves', async () => {
  expect(await answerTo('routing-abilene', ['5s crash NYCM', '10.3s cut HSTN-LOSA'])).toMatch(/ends up going through/);
});

test('an action after the last message says that none is sent', async () => {
  expect(await answerTo('broker-poison', ['5s crash shop'])).toMatch(/^No new messages are sent/);
});

test('a check that failed before an action is no part of its answer', async () => {
  expect(await answerTo('application-lost-write', ['7s pause shop'])).toMatchInlineSnapshot(
    `"shop is not running, so it sends nothing. The number of writes from shop is 0 instead of 19."`,
  );
});

test('a ping does not begin the convergence time anew', async () => {
  const ping = { kind: 'request', node: 'LOSA', process: 'probe', request: { kind: 'ping', to: 'NYCM' } };
  const timeWith = async (...later: object[]) => {
    const actions = [{ at: '10.3s', do: { kind: 'cut', link: 'HSTN-LOSA' } }, ...later];
    const file = temporaryFile('ping.json', JSON.stringify(actions));
    const { out } = await say(['run', 'routing-abilene', '--with', file, '--until', '11s', '--json']);
    return JSON.parse(out).metrics.convergenceTimeMs;
  };
  expect(await timeWith({ at: '10.8s', do: ping })).toBeCloseTo(await timeWith());
});

test('proposers that reach a majority and agree on nothing are said to outbid each other', async () => {
  const answer = await answerTo('paxos-round', ['20ms crash S5', '100ms crash S4', '825ms restart S5']);
  expect(answer).toContain('S1, S2 keep outbidding');
});

test('a dead consumer is said to keep its partition for its session', async () => {
  const answer = await answerTo('broker-partitions', ['1900ms crash c2']);
  expect(answer).toMatch(/^c2 is not running, but keeps orders-2 until its session timeout of 45 s ends\./);
});

test('a request under way gives way to an action that does not touch it', async () => {
  const ping = { kind: 'request', node: 'LOSA', process: 'probe', request: { kind: 'ping', to: 'NYCM' } };
  const actions = [
    { at: '10.3s', do: ping },
    { at: '10.301s', do: { kind: 'cut', link: 'DNVR-STTL' } },
  ];
  const { out } = await say(['try', 'routing-abilene', '--with', temporaryFile('far.json', JSON.stringify(actions))]);
  expect(out).toMatch(/The route from/);
});

test('the steps of a frozen router go on until its neighbours give it up', async () => {
  const file = temporaryFile('frozen.json', JSON.stringify([{ at: '30s', do: { kind: 'pause', node: 'D' } }]));
  const { keySteps } = JSON.parse((await say(['try', 'routing-two-ways', '--with', file, '--json'])).out);
  expect(keySteps.at(-1).time).toBeGreaterThan(60e9);
});

test('a frozen subscriber does not hide what a dead one loses', async () => {
  const failedWith = async (...actions: object[]) => {
    const file = temporaryFile('subscribers.json', JSON.stringify(actions.map((each) => ({ at: '250ms', do: each }))));
    // A synchronous sender would wait for the frozen one, and send less.
    const options = ['--set', 'manner=asynchronous', '--until', '3s', '--json'];
    const { out } = await say(['run', 'message-slow-subscriber', '--with', file, ...options]);
    return JSON.parse(out).groups.stock.failed;
  };
  const crash = { kind: 'crash', node: 'stock' };
  expect(await failedWith(crash, { kind: 'pause', node: 'print' })).toBe(await failedWith(crash));
});

test('a duplicate is not blamed on another message that is handled at the same instant', async () => {
  const request = { kind: 'publish', exchange: '', key: 'work', persistent: true };
  const actions = [
    { at: '1.9s', do: { kind: 'pause', node: 'w2' } },
    { at: '20s', do: { kind: 'request', node: 'shop', process: 'rabbitmq', request } },
    { at: { time: 20_510_006_640, done: 1, order: 0 }, do: { kind: 'resume', node: 'w2' } },
  ];
  const file = temporaryFile('resumed.json', JSON.stringify(actions));
  const { out } = await say(['run', 'broker-work-queue', '--with', file, '--until', '22s', '--json']);
  expect(JSON.parse(out)).toMatchObject({ violations: [], metrics: { messagesHandledAgain: 2 } });
});

test('a restarted router is said to be reached again, and its periodic updates are no work with an end', async () => {
  const answer = await answerTo('routing-count-to-infinity', ['59873ms crash B', '480s restart B']);
  expect(answer).toMatch(/^[AB] can reach [AB]\.$/);
});

test('a restarted server that gets no requests is said to have lost ones counted against it', async () => {
  const options = ['--set', 'policy=least-connections', '--set', 'rate=40'];
  expect(await answerTo('balance-round-robin', ['2s crash S2', '10s restart S2'], ...options)).toMatch(
    /^S2 has had no request since its restart\. LB still counts \d+ lost requests? as open there\./,
  );
});

test('writes that fail because none is sent to the new leader are explained', async () => {
  expect(await answerTo('raft-wrong-side', ['3s crash S1'])).toContain('sends all its writes to S1, S3, S4, S5');
});

test('a result that an earlier action has caused is said to be so without this one too', async () => {
  const isolate = ['S1-S2', 'S1-S3', 'S1-S4', 'S1-S5'].map((link) => `1s cut ${link}`);
  const answer = await answerTo('paxos-multi', [...isolate, '1.5s crash S3']);
  expect(answer).toMatch(/^There are two leaders: .* The same holds without the change\./);
});

test('the answer to a consumer’s crash names all the partitions that its successor reads', async () => {
  expect(await answerTo('broker-partitions', ['300ms crash c1'])).toContain(
    'c2 ends up reading orders-0, orders-1, orders-2.',
  );
});

test('a last action that does nothing is said to have no effect', async () => {
  const crash = (at: string) => ({ at, do: { kind: 'crash', node: 'S1' } });
  const errorOf = async (...actions: object[]) =>
    (await say(['try', 'raft-election', '--with', temporaryFile('actions.json', JSON.stringify(actions))])).error;
  expect(await errorOf(crash('1s'), crash('2s'))).toContain('The last action of --with has no effect');
  expect(await errorOf(crash('1s'))).toBe('');
});

test('an action that does nothing is said to have no effect, also at the instant of another step', async () => {
  const file = temporaryFile('actions.json', JSON.stringify([{ at: '10ms', do: { kind: 'restart', node: 'S3' } }]));
  expect((await say(['try', 'paxos-round', '--with', file])).error).toContain(
    'The last action of --with has no effect',
  );
});

test('the table does not call work late that is still waiting, as run does not', async () => {
  const file = temporaryFile('actions.json', JSON.stringify([{ at: '2s', do: { kind: 'pause', node: 'api' } }]));
  const parts = 'users: { is: clients, rate: 10/s, calls: api, timeout: 30s }, api: { is: service }';
  const design = temporaryFile('design.yaml', `{ parts: { ${parts} }, until: 6s }`);
  expect((await say(['try', design, '--with', file])).out).toMatch(/^Requests overdue +0 +\d+$/m);
});

test('the answer to a repair in a search names the node that was farthest without it', async () => {
  const answer = await answerTo('routing-textbook', ['1s crash x', '2s cut w-y', '3s restart x']);
  expect(answer).toMatch(/^y is now 2 away from u instead of 12\./);
});

test('an answer waits for a heartbeat timeout that ends the outage after over a minute', async () => {
  const system = `parts:
  users: { is: clients, rate: 2/s, calls: web }
  web: { is: service, publishes: mq/jobs }
  mq: { is: rabbitmq, heartbeat: 30s }
  mailer: { is: service, count: 2, consumes: mq/jobs }
until: 20s`;
  expect((await tryActions(temporaryFile('mail.yaml', system), ['5s pause mailer-1'])).until).toBeGreaterThan(60e9);
});
