// What `try --with` answers after several actions in a row.
import { describe, expect, test } from 'vitest';
import { newLink } from '../../../core/model/new-elements.ts';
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
const stepsOf = async (...args: Parameters<typeof tryActions>): Promise<string[]> =>
  (await tryActions(...args)).keySteps.map(({ text }: { text: string }) => text);

test('an answer waits for the dead interval also if the traffic is lost anyway', async () => {
  const answer = await answerTo('routing-abilene', ['10.3s cut DNVR-KSCY', '10.4s crash HSTN', '30s pause IPLS']);
  expect(answer).not.toContain('same routes');
});

test('an answer waits for the dead interval also if an earlier outage has ended after the action', async () => {
  const answer = await answerTo('routing-two-ways', ['5s cut A-C', '6s pause D']);
  expect(answer).toMatch(/^There is no working route from A to B\./);
});

test('the answer to a resume waits for the dead interval in the run without it', async () => {
  expect(await answerTo('routing-ring', ['12s pause R4', '16s resume R4'])).toMatch(/^R1 can reach R2\./);
});

test('the flood of an earlier pause is no step of a repair, although it crosses the repaired link', async () => {
  const steps = await stepsOf('routing-ring', ['12s pause R4', '13s restore R1-R2']);
  expect(steps.join()).not.toContain('lost a neighbour');
});

test('the flood of an earlier crash is no step of a repair, although one LSA carries both', async () => {
  const steps = await stepsOf('routing-abilene', ['3s cut IPLS-KSCY', '6s crash HSTN', '9s restore IPLS-KSCY']);
  expect(steps).toContain('News of the working link reaches other routers.');
  expect(steps.join()).not.toContain('lost a neighbour');
});

test.each(['2s', '12s'])('after a consumer’s crash at %s, the last step is about its partition', async (at) => {
  const steps = await stepsOf('broker-partitions', [`${at} crash c1`]);
  expect(steps.at(-1)).toContain('orders-1');
  expect(steps.join()).not.toMatch(/resumes reading[^.]*orders-2/);
});

test('the steps of a frozen router go on beyond the end of an earlier outage', async () => {
  const steps = await stepsOf('routing-nsfnet', ['2s cut TX-GA', '4s pause MD']);
  expect(steps.slice(-3).join()).toMatch(/without the lost neighbour.*recompute routes/);
});

test.each([
  ['a repair that ends the outage at once', ['5s cut DNVR-KSCY', '8s restore DNVR-KSCY'], 15],
  ['a restart', ['12s crash KSCY', '20s restart KSCY'], 25],
])('after %s, the recomputation that restores the route is a step', async (_case, actions, second) => {
  const { keySteps } = await tryActions('routing-abilene', actions);
  const { time } = keySteps.find(({ text }: { text: string }) => text.includes('recompute routes')) ?? {};
  expect(Math.floor(time / 1e9)).toBe(second);
});

test.each(['2s', '2.1s', '2.2s', '2.3s'])('an outage from %s is as long in the answer as in run', async (at) => {
  const parts =
    'users: { is: clients, rate: 90/s, writes: 100%, calls: db }, db: { is: database, count: 2, failover: 300ms }';
  const design = temporaryFile('design.yaml', `{ parts: { ${parts} }, until: 6s }`);
  const actions = temporaryFile('crash.json', JSON.stringify([{ at, do: { kind: 'crash', node: 'db-1' } }]));
  const [, milliseconds] = /\(0\.(\d+) s\)/.exec((await say(['run', design, '--with', actions])).out)!;
  expect(await answerTo(design, [`${at} crash db-1`])).toContain(`lasts ${milliseconds!.padEnd(3, '0')} ms.`);
});

test('a written answer gives an outage the length that run prints', async () => {
  const [, milliseconds] = /\(0\.(\d+) s\)/.exec((await say(['run', 'paxos-beside-raft'])).out)!;
  expect((await say(['try', 'paxos-beside-raft'])).out).toContain(`${milliseconds!.padEnd(3, '0')} ms with Raft`);
});

test('a rebalance that an earlier crash has begun is no step of a pause that hardly moves it', async () => {
  const steps = await stepsOf('broker-partitions', ['3s crash c1', '4s pause b2']);
  expect(steps).toContain('b3 is now the leader of orders-1.');
  expect(steps.join()).not.toContain('rebalance');
});

test('the answer names every partition that changes its leader', async () => {
  const answer = await answerTo('broker-partitions', ['0.3s crash b1', '77s crash b2', '82s restart b1']);
  expect(answer).toMatch(/Leadership of orders-0, orders-1 ends up with b/);
});

test('requests that are only under way at the end of a recovered run are not said to wait', async () => {
  const cuts = ['S1-S4', 'S2-S4', 'S3-S4', 'S4-S5', 'S4-C1', 'S4-C2', 'S4-C3'].map((link) => ({ link }));
  const file = temporaryFile('partition.json', JSON.stringify([{ at: '3s', do: { kind: 'partition', cuts } }]));
  const { out } = await say(['try', 'paxos-beside-raft', '--with', file]);
  expect(out).toContain('The outage lasts');
  expect(out).not.toContain('still waiting');
});

test('the time until a new leader is that between the instants that run prints', async () => {
  const file = temporaryFile('crash.json', JSON.stringify([{ at: '1s', do: { kind: 'crash', node: 'S1' } }]));
  expect((await say(['run', 'paxos-multi', '--with', file])).out).toContain('from 1 s to 1.162 s');
  expect(await answerTo('paxos-multi', ['1s crash S1'])).toContain('162 ms after the crash');
});

test('writes that a later election decides after all are told as earlier ones', async () => {
  const answer = await answerTo('paxos-multi', ['0.5s pause S1', '1.625s resume S1', '5s crash S3']);
  expect(answer).toContain('4 of the writes that seemed lost before the change are done after all.');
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

test('an outage that the run has anyway is not the outage of a crash', async () => {
  const answer = await answerTo(temporaryFile('spike.yaml', SPIKE), ['3s crash audit']);
  expect(answer).toMatch(/requests to audit are dropped/);
  expect(answer).not.toMatch(/outage/);
});

test('an outage that the run has anyway does not add to that of a crash', async () => {
  const answer = await answerTo(temporaryFile('spike.yaml', SPIKE), ['3s crash db-1']);
  expect(answer).toMatch(/The outage lasts 4\.\d+ s\./);
});

test('the example for an endpoint is one of its own requests', async () => {
  const text = `
parts:
  web: { is: clients, rate: 50/s, calls: { shop/browse: 80%, shop/buy: 20% } }
  shop:
    is: service
    count: 2
    workers: 6
    endpoints:
      browse: [{ work: 5ms }, { call: redis, otherwise: db }]
      buy: [{ work: 8ms }, pay, { call: db, write: true }]
  pay: { is: service, workers: 4, work: 80ms }
  redis: { is: cache, ttl: 20s }
  db: { is: database, work: 6ms }
until: 60s`;
  const answer = await answerTo(temporaryFile('shop.yaml', text), ['10s crash redis', '18s restart redis']);
  expect(answer).toMatch(/requests to shop\/browse .* this would happen/);
  expect(answer).not.toContain('pay');
});

test('an answer that a failed check is mended names the check that still fails', async () => {
  const answer = await answerTo('maelstrom-broadcast', ['3s crash n1', '8s restart n1']);
  expect(answer).toMatch(/^This no longer happens: .*\. .*, with or without the change\./);
});

test('a restarted broker that is not registered yet is not called a leader', async () => {
  expect(await answerTo('broker-partitions', ['2s crash b1', '5s restart b1'])).not.toContain('b1 ends as the leader');
});

test('the steps of a broker’s crash follow the partition that it has led', async () => {
  const steps = await stepsOf('broker-partitions', ['300ms crash c1', '59s crash b2']);
  expect(steps.slice(-2)).toEqual(['b3 is now the leader of orders-1.', expect.stringContaining('to orders-1')]);
});

test('a step that is an earlier action of the user says so', async () => {
  const steps = await stepsOf('broker-work-queue', ['1900ms crash w2', '1s cut shop-broker']);
  expect(steps).toContain('Your earlier action: w2 crashes.');
});

test('a timeout that an earlier pause causes is no step of a crash', async () => {
  const steps = await stepsOf('message-slow-subscriber', ['249ms pause print', '7s crash orders']);
  expect(steps.join()).not.toContain('gives up on message 36');
});

test('a frozen broker is the cause, and the messages that it no longer loses are no gain', async () => {
  const answer = await answerTo('message-slow-subscriber', ['1s cut orders-mail', '2s pause orders']);
  expect(answer).toMatch(/^orders is frozen, so no new message is delivered\./);
  expect(answer).not.toContain('fewer');
});

test('the example of a cut is a lost request, not the one response that was under way', async () => {
  const answer = await answerTo('balance-weighted', ['1s crash S2', '6s cut LB-S1'], '--set', 'policy=smooth-wrr');
  expect(answer).toMatch(/^One of the affected requests began at .*: Request for S1 is lost at the cut link LB–S1\./);
});

test('a cut beside the route of the traffic says that this route stays', async () => {
  expect(await answerTo('routing-abilene', ['10.3s cut HSTN-LOSA'])).toMatch(
    /^The route from Seattle to New York ends up the same as without the change\. The route from .* ends up going through/,
  );
});

test('without a route for the traffic, a cut is told by another route that it moves', async () => {
  expect(await answerTo('routing-abilene', ['5s crash NYCM', '10.3s cut HSTN-LOSA'])).toMatch(/ends up going through/);
});

test('where a request fails, the example is that request, and none of the many that take a little longer', async () => {
  expect(await answerTo('balance-closed-loop', ['3500ms crash C8'])).toContain('lost in the crash of C8');
});

test('an action that changes nothing in an outage says why requests still fail', async () => {
  const answer = await answerTo('balance-round-robin', ['7s cut C1-LB', '8s crash S1']);
  expect(answer).toMatch(/still go wrong began at .*: Request for LB is lost at the cut link C1–LB\.$/);
});

test('a repair says what it spares the requests, and not a result that it has left as it was', async () => {
  const answer = await answerTo('balance-round-robin', ['7s cut C1-LB', '8s restore C1-LB']);
  expect(answer).toMatch(/^A smaller share of requests fail.*Without the change.*lost at the cut link C1–LB\.$/);
});

test('a balancer without health checks is said to have none', async () => {
  expect(await answerTo('balance-round-robin', ['8s crash S1'])).toContain('LB sends no health checks, and keeps S1');
});

test.each([
  ['broker-poison', '5s crash shop'],
  ['broker-topic-exchange', '9s pause w1'],
])('in %s, an action after the last message says that none is sent', async (id, action) => {
  expect(await answerTo(id, [action])).toBe('No new messages are sent from then on, with or without the change.');
});

test('a check that failed before an action is no part of its answer', async () => {
  expect(await answerTo('application-lost-write', ['7s pause shop'])).not.toContain('The check');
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

test('the retry that is a step is the one whose ballot wins', async () => {
  const steps = await stepsOf('paxos-round', ['0s cut S1-S3', '15ms crash S4']);
  expect(steps.filter((step) => step.includes('again'))).toEqual(['S2 tries again, with the higher ballot 7.']);
});

test('a step names no ballot that began as it does without the action', async () => {
  const steps = await stepsOf('paxos-round', ['0s cut S1-S3', '15ms crash S4', '300ms restart S4']);
  expect(steps[1]).toBe('S1 has enough promises, and proposes tea.');
});

test('proposers that reach a majority and agree on nothing are said to outbid each other', async () => {
  const answer = await answerTo('paxos-round', ['20ms crash S5', '100ms crash S4', '825ms restart S5']);
  expect(answer).toContain('S1, S2 keep outbidding');
});

test('a backlog that ends only with the work has waited for no timer', async () => {
  expect(await answerTo('broker-work-queue', ['1900ms cut broker-w2'])).toMatch(/^One of the affected messages/);
});

test('a dead consumer is said to keep its partition for its session', async () => {
  const answer = await answerTo('broker-partitions', ['1900ms crash c2']);
  expect(answer).toMatch(/^c2 is not running, but keeps orders-2 until its session timeout of 45 s ends\./);
});

test('harm that an action leaves as it is has one count', async () => {
  const answer = await answerTo('balance-weighted', ['1s cut C1-LB', '4s crash S3']);
  expect(answer).toMatch(/(\d+) of \d+ requests fail, and as many without the change/);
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

test('the example of a loss is lost within the time that the answer covers', async () => {
  expect(await answerTo('message-slow-subscriber', ['569ms cut orders-print'])).toContain('is lost at the cut link');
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

test.each([
  [
    'a frozen client sends nothing, whatever it had under way',
    'balance-round-robin',
    ['30ms pause S1', '8s pause C1'],
    /new requests goes from \d+ to 0/,
  ],
  [
    'the example of a second crash meets that crash',
    'balance-black-hole',
    ['1042ms crash S2', '1193ms pause S4', '2204ms crash S1'],
    /requests began at [^:]*: S1 is down/,
  ],
  [
    'a result that no request has tried says so',
    'balance',
    ['9ms cut LB-S1', '1s crash S2'],
    /No new requests are sent from then on/,
  ],
  [
    'an action after the last request does not repeat the result of an earlier one',
    'balance',
    ['9ms crash S2', '1s crash C1'],
    /^No new requests are sent from then on/,
  ],
  ['a finished search is not called unfinished', 'routing-textbook', ['1ms pause u'], /^u is not running/],
  [
    'a call that a connection holds names its two ends',
    'system-cache-stampede',
    ['4113ms cut cache-db'],
    /It has not got from cache to db\. The link cache–db is cut/,
  ],
  [
    'an answer that nobody reads outweighs a lost copy',
    'application-lost-write',
    ['2095ms pause shop'],
    /writes began at [^:]*: The frozen shop does not read it/,
  ],
  [
    'a proposal that takes its usual time is no example of harm',
    'paxos-round',
    ['70ms pause S1'],
    /proposals began at [^:]*: The frozen S1 does not read it/,
  ],
])('%s', async (_title, id, actions, answer) => {
  expect(await answerTo(id, actions)).toMatch(answer);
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

test('a fault that no request reaches is not taken for the cause of their failures', async () => {
  expect(await answerTo('system-checkout', ['3s crash cache', '4125ms pause db'])).toMatch(
    /still go wrong.*cache is down/,
  );
});

test('a missing majority is not counted while the servers disagree on the voters', async () => {
  const others = ['S2', 'S3', 'S4', 'S5'];
  const links = others.map((node) => ({ kind: 'add-link', link: newLink(() => false, node, 'S6') }));
  const join = {
    kind: 'redraw',
    changes: [{ kind: 'add-node', node: { id: 'S6', label: 'S6' }, like: 'S3' }, ...links],
  };
  const actions = [
    { at: '1s', do: { kind: 'partition', cuts: others.map((node) => ({ link: `S1-${node}` })) } },
    { at: '2s', do: join },
    { at: '3s', do: { kind: 'crash', node: 'S2' } },
    { at: '4s', do: { kind: 'crash', node: 'S3' } },
    { at: '5s', do: { kind: 'crash', node: 'S5' } },
  ];
  const { out } = await say(['try', 'raft-election', '--with', temporaryFile('join.json', JSON.stringify(actions))]);
  expect(out).toContain('No leader has a majority.');
});

test('the steps of a repair tell no news from before it', async () => {
  const steps = await stepsOf('routing-two-ways', ['11s cut A-D', '17s crash C', '23s restore A-D']);
  expect(steps.join()).toContain('News of the working link');
  expect(steps.join()).not.toContain('lost a neighbour');
});

test('a restarted server that gets no requests is said to have lost ones counted against it', async () => {
  const options = ['--set', 'policy=least-connections', '--set', 'rate=40'];
  expect(await answerTo('balance-round-robin', ['2s crash S2', '10s restart S2'], ...options)).toMatch(
    /^S2 has had no request since its restart\. LB still counts \d+ lost requests? as open there\./,
  );
});

test('a cut that the scenario repeats is one step, which says when it would have come', async () => {
  const { keySteps } = await tryActions('routing-two-ways', ['12s cut A-C 0.3', '11.99s cut A-C']);
  expect(keySteps.filter(({ text }: { text: string }) => text.includes('is cut'))).toEqual([
    { time: 11_990_000_000, text: 'The link A–C is cut.', reason: expect.stringMatching(/happens at 12\ss/) },
  ]);
});

test('a cut is followed until a router that was frozen before is given up', async () => {
  const { answer, keySteps } = await tryActions('routing-two-ways', ['12s pause C', '13s cut A-D']);
  expect(answer).toMatch(/^There is no working route from A to B\. \d+ of \d+ probes are lost/);
  expect(keySteps.at(-1).text).toContain('A has no route to B');
});

test('a probe that overtakes another is not told as the end of an outage', async () => {
  const steps = await stepsOf('routing-abilene', ['11s pause KSCY']);
  expect(steps.at(-1)).toContain('recompute routes');
});

test('the writes that a deposed leader refuses are not said to be unsent', async () => {
  const cuts = ['S2', 'S3', 'S4', 'S5'].map((node) => `2.4s cut S1-${node}`);
  const answer = await answerTo('raft-wrong-side', [...cuts, '5s restore S1-S4']);
  expect(answer).toContain('A smaller share of writes fail');
});

test('writes that fail because none is sent to the new leader are explained', async () => {
  expect(await answerTo('raft-wrong-side', ['3s crash S1'])).toContain('sends all its writes to S1, S3, S4, S5');
});

test('a message that is still queued is not called lost', async () => {
  const answer = await answerTo('broker-shared-subscription', ['2.6s cut broker-w1']);
  expect(answer).toMatch(/PUBLISH \d+ does not get through\. It is still in the queue/);
});

test('a repair that does not help tells of the group that is still not served', async () => {
  const answer = await answerTo('system-chain-or-queue', ['2.6s crash mail-b', '4s pause queue', '6s restart mail-b']);
  expect(answer).toMatch(/messages to mail-b.*queue is frozen/);
});

test('the steps of a rebalance say that it has waited for a frozen member', async () => {
  const steps = await stepsOf('broker-rebalance', ['4950ms pause c1'], '--set', 'publishRate=1');
  expect(steps.join()).toContain('every member has rejoined or timed out');
});

test('a crashed consumer is not said to have callers', async () => {
  const parts = {
    users: { is: 'clients', rate: '2/s', calls: 'api' },
    api: { is: 'service', publishes: 'jobs' },
    jobs: { is: 'rabbitmq' },
    worker: { is: 'service', count: 2, consumes: 'jobs', deregisterAfter: '1s' },
  };
  const design = temporaryFile('jobs.yaml', JSON.stringify({ parts, until: '4s' }));
  expect((await stepsOf(design, ['1s crash worker-1'])).join()).toContain('marks worker-1 as out of service');
});

test.each([
  [
    'a loss at an earlier fault',
    'message-slow-subscriber',
    ['400ms pause mail', '800ms crash orders', '1200ms restart orders'],
    'frozen mail',
  ],
  ['an earlier cut in a new LSA', 'routing-two-ways', ['12s crash C', '20s cut D-B', '25s restart C'], 'B has'],
])('%s is no step of a repair', async (_title, id, actions, text) => {
  expect((await stepsOf(id, actions)).join()).not.toContain(text);
});

test.each([
  ['a server that was dead before', 'balance-round-robin', ['1s cut LB-S2', '2s pause S3'], /keeps S3 in rotation/],
  ['harm that stays', 'balance-slow-start', ['3s crash S1', '4s cut LB-S1'], /fail, and as many without/],
  ['a duel that goes on anyway', 'paxos-multi', ['1s cut S1-S2', '2s crash S3'], /leader \d+ times, against \d+/],
])('%s is not put down to the last action', async (_title, id, actions, answer) => {
  expect(await answerTo(id, actions)).toMatch(answer);
});

test('a restart that saves many requests is not told by the longer delay of those that succeed', async () => {
  const answer = await answerTo('balance-slow-start', ['1s crash S1', '1500ms pause S3', '2s restart S1']);
  expect(answer).toContain('A smaller share of requests fail');
});

test('a resume is not called slower, where the other run only seems quick because its requests hang', async () => {
  const answer = await answerTo('balance-round-robin', ['2s pause S2', '15s resume S2']);
  expect(answer).toContain('wait too long');
  expect(answer).not.toContain('On average');
});

test('a result that an earlier action has caused is said to be so without this one too', async () => {
  const isolate = ['S1-S2', 'S1-S3', 'S1-S4', 'S1-S5'].map((link) => `1s cut ${link}`);
  const answer = await answerTo('paxos-multi', [...isolate, '1.5s crash S3']);
  expect(answer).toMatch(/^There are two leaders: .* The same holds without the change\./);
});

test('a cost that changes distances is not said to change nothing, also at the instant of a cut', async () => {
  const { keySteps } = await tryActions('routing-textbook', ['2s cut u-v', '2s cost x-y 7']);
  expect(JSON.stringify(keySteps)).not.toContain('the same without');
});

test('the steps tell the votes for the leader that the answer names', async () => {
  const actions = ['810ms cut S1-S2', '1510ms pause S3', '2268ms cut S2-S3', '2676ms crash S4'];
  const { answer, keySteps } = await tryActions('raft-election', actions);
  expect(answer).toContain('S5 leads in the end');
  expect(JSON.stringify(keySteps)).toContain('vote for S5');
});

test('a router that recomputes first is counted, although its routes stay', async () => {
  const steps = await stepsOf('routing-abilene', ['10.3s cut IPLS-KSCY', '60s crash HSTN', '90s restore IPLS-KSCY']);
  expect(steps).toContain('10 nodes recompute routes with Dijkstra.');
});

test('a repair is not told with the neighbour that a router loses to an earlier pause', async () => {
  const steps = await stepsOf('routing-nsfnet', ['12s cut TX-GA', '14s pause PA', '20s restore TX-GA']);
  expect(steps).toContain('Atlanta and Houston announce a working link.');
  expect(steps.join()).not.toContain('lost a neighbour');
});

test('routers recompute after the news has reached them, and the step names all of them', async () => {
  const steps = await stepsOf('routing-ring', ['20s restore R1-R2', '45s cost R5-R1 50']);
  expect(steps.slice(-2)).toEqual([
    'News of the changed cost reaches other routers.',
    'R1, R2, R3, R4 and R5 recompute routes with Dijkstra.',
  ]);
});

test('the example of a repair names the repaired fault, and none that merely lies nearby', async () => {
  const actions = ['4620ms pause api-2', '4620ms cut billing-2-orders', '5700ms restore billing-2-orders'];
  const answer = await answerTo('system-checkout', actions);
  expect(answer).toMatch(/in the queue at orders\. The link billing-2–orders is cut\.$/);
});

test('the example of a cut is its own lost packet, although an earlier crash has lost one before', async () => {
  const answer = await answerTo('paxos-round', ['5ms crash S4', '15ms cut S1-S5']);
  expect(answer).toMatch(/ ms: \w+ for S5 is lost at the cut link S1–S5\./);
});

test('a wait that has not ended is rounded down', async () => {
  expect(await answerTo('paxos-multi', ['1s pause S1'])).toContain('≥ 3.9 s');
});

test('the election after a crash is a step, also if the scenario’s own crash would bring it within a second', async () => {
  const steps = await stepsOf('raft-leader-crash', ['1052ms crash S5', '1222ms crash S1']);
  expect(steps).toContain('S2 has 3 of 5 votes, and leads term 2.');
});

test('the steps of a consumer’s crash end with all partitions that it has read', async () => {
  expect((await stepsOf('broker-partitions', ['7s crash c1'])).at(-1)).toMatch(
    /^c2 resumes reading orders-0, orders-1/,
  );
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

test('the recovery of the clients is told although an earlier fault keeps a consumer behind', async () => {
  const system = `parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service, steps: [db, { publish: mq/jobs }] }
  db: { is: database, count: 2, failover: 4s }
  mq: { is: rabbitmq }
  worker: { is: service, count: 2, consumes: mq/jobs }
until: 20s`;
  const answer = await answerTo(temporaryFile('system.yaml', system), ['2s pause worker-1', '6s crash db-1']);
  expect(answer).toMatch(/requests from users fail.* For users, the outage lasts [34]\.?\d* s\.$/);
});

test('the backlog that a pause has left is told at its longest, and is the example of what still goes wrong', async () => {
  const { answer, keySteps } = await tryActions('balance-round-robin', [
    '2s crash S2',
    '10s pause S1',
    '15s resume S1',
  ]);
  // A third of 100 requests a second, for 5 s.
  expect(keySteps).toContainEqual(expect.objectContaining({ text: expect.stringMatching(/in a queue of 16[5-7]\./) }));
  expect(answer).toMatch(/still go wrong.* in the queue at S1\.$/);
});

test('the steps of a frozen consumer in a system end with the one that takes over', async () => {
  const steps = await stepsOf('system-checkout', ['5.1s pause billing-1']);
  expect(steps.at(-1)).toBe('The new assignment gives billing-2 orders-0 and orders-1.');
});

test('a frozen proposer is not said to fail by its packet to an acceptor that had crashed before', async () => {
  const answer = await answerTo('paxos-round', ['12ms crash S3', '15ms pause S1']);
  expect(answer).toMatch(/^One of the affected proposals began at 10 ms: The frozen S1 does not read it\./);
});

test('the steps of a search lead to the new distance, and not to a node that lies at the old one', async () => {
  const steps = await stepsOf('routing-textbook', ['1s cut w-y', '2s cost u-x 6', '3s crash x']);
  expect(steps).toContain('y is reached via z, at distance 12.');
});

describe('a request that meets an earlier fault on one attempt, and the last fault on another', () => {
  const pool = `
  front: { is: service, count: 3, workers: 2, timeout: 30s, steps: [{ work: 45ms }, store] }
  store: { is: database, connections: 4, work: 20ms }
until: 10s`;
  const designs = {
    service: `parts:
  buyers: { is: clients, rate: 20/s, calls: api, timeout: 4s }
  api: { is: service, workers: 100, timeout: 1s, retries: 1, steps: [front] }${pool}`,
    balancer: `parts:
  buyers: { is: clients, rate: 20/s, calls: lb, timeout: 5s }
  lb: { is: balancer, calls: front, timeout: 1s, retries: 1 }${pool}`,
  };
  const answerIn = (caller: keyof typeof designs, earlier: string, last: string) =>
    answerTo(temporaryFile('system.yaml', designs[caller]), [`2s ${earlier}`, `4s ${last}`]);

  test.each([
    ['service', 'crash front-1', 'cut front-2-store', 'link front-2–store is cut'],
    ['service', 'pause front-1', 'cut api-front-2', 'link api–front-2 is cut'],
    ['balancer', 'crash front-1', 'cut lb-front-2', 'link lb–front-2 is cut'],
    ['balancer', 'pause front-1', 'crash front-2', 'front-2 is down'],
  ] as const)('behind a %s, after “%s”, names “%s”', async (caller, earlier, last, reason) => {
    expect(await answerIn(caller, earlier, last)).toContain(reason);
  });

  test('does not name an earlier cut beside the last fault', async () => {
    const answer = await answerIn('service', 'cut api-front-1', 'crash front-2');
    expect(answer).toContain('front-2 is down');
    expect(answer).not.toContain('front-1');
  });

  test('gets no reason if it meets only the earlier fault', async () => {
    expect(await answerIn('balancer', 'crash front-1', 'cut front-2-store')).toMatch(/^\d+ of \d+ requests fail/);
  });
});

test('the example of a wait is no message that an earlier fault makes late anyway', async () => {
  const answer = await answerTo('broker-partitions', ['2s crash c1', '4s crash b3']);
  // The new leader takes over at 11.4 s.
  expect(Number(/began at ([\d.]+) s/.exec(answer)![1])).toBeLessThan(12);
});

test('a repair is told by the requests that it saves, and not by a few messages that wait either way', async () => {
  const system = `parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 30s, retries: 1 }
  api:
    is: service
    count: 2
    steps: [{ work: 10ms }, { call: redis, otherwise: db, timeout: 1s, retries: 2 }, { publish: mq/jobs }]
  redis: { is: cache, ttl: 30s }
  db: { is: database, connections: 5, work: 40ms }
  mq: { is: rabbitmq }
  worker: { is: service, count: 2, consumes: mq/jobs, work: 50ms, calls: db, timeout: 30s, retries: 2 }
until: 40s`;
  const actions = ['10s pause db', '20s crash redis', '25s resume db'];
  const answer = await answerTo(temporaryFile('system.yaml', system), actions);
  expect(answer).toMatch(/^A smaller share of requests from users /);
});

test('beside more losses, less late work is not told as a gain', async () => {
  expect(await answerTo('message-slow-subscriber', ['1391ms crash print'])).toMatch(/Of the rest, \d+ wait too long\./);
});

test('the table does not call work late that is still waiting, as run does not', async () => {
  const file = temporaryFile('actions.json', JSON.stringify([{ at: '2s', do: { kind: 'pause', node: 'api' } }]));
  const parts = 'users: { is: clients, rate: 10/s, calls: api, timeout: 30s }, api: { is: service }';
  const design = temporaryFile('design.yaml', `{ parts: { ${parts} }, until: 6s }`);
  expect((await say(['try', design, '--with', file])).out).toMatch(/^(late|overdue) +0 +\d+$/m);
});

test('the steps of a frozen consumer say why RabbitMQ gives it up', async () => {
  const steps = await stepsOf('broker-work-queue', ['3s pause w2']);
  expect(steps).toContain('broker misses the heartbeats of w2, and closes the connection.');
});

describe('a frozen database behind a cache that has crashed before', () => {
  const system = `parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 2s, retries: 1 }
  api:
    is: service
    count: 2
    timeout: 500ms
    retries: 2
    breaker: 5
    breakerTime: 30s
    steps: [{ work: 5ms }, { call: redis, otherwise: db }, { publish: mq/jobs }]
  redis: { is: cache, ttl: 30s, keys: 50 }
  db: { is: database, connections: 5, work: 20ms }
  mq: { is: rabbitmq }
  worker: { is: service, count: 2, consumes: mq/jobs, work: 30ms, calls: db, messageRetries: 3, messageBackOff: 30s }
until: 90s`;
  const actions = ['10s crash redis', '20s pause db'];

  test('has no step about the cache, although retries double the calls to it', async () => {
    const steps = (await stepsOf(temporaryFile('system.yaml', system), actions)).join();
    expect(steps).toContain('calls to db fail at once');
    expect(steps).not.toContain('redis');
  });

  test('is told by the requests that fail, and not by the messages that they no longer send', async () => {
    expect(await answerTo(temporaryFile('system.yaml', system), actions)).toMatch(/\d+ requests from users fail/);
  });
});

test('the answer to a repair in a search names the node that was farthest without it', async () => {
  const answer = await answerTo('routing-textbook', ['1s crash x', '2s cut w-y', '3s restart x']);
  expect(answer).toMatch(/^y is now 2 away from u instead of 12\./);
});

test.each([
  ['routing-maintenance', ['30s cut A-C'], 'B and D recompute routes'],
  ['application-lost-write', ['7.5s crash db2', '0.5s pause db1'], 'db2 becomes the primary'],
])('in %s, a node that crashes later stays in the steps from before', async (scenario, actions, step) => {
  expect((await stepsOf(scenario, actions)).join()).toContain(step);
});

test('a longer path that changes nothing is no step of a repair', async () => {
  const steps = await stepsOf('routing-textbook', ['1s crash x', '2s cut w-y', '3s restart x']);
  expect(steps).toContain('y is reached via x, at distance 2.');
  expect(steps.join()).not.toContain('Nothing changes');
});

test('the example of a delay names the dead cache that its request has retried', async () => {
  const system = `parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 30s }
  api: { is: service, timeout: 30s, retries: 2, steps: [{ work: 10ms }, { call: redis, otherwise: db }] }
  redis: { is: cache, ttl: 30s, keys: 5 }
  db: { is: database, connections: 5, work: 60ms }
until: 20s`;
  const answer = await answerTo(temporaryFile('system.yaml', system), ['2s crash redis', '5s restart redis']);
  expect(answer).toMatch(/one of the requests: redis is down/);
});

test('a step of Dijkstra crosses the link whose cost has changed', async () => {
  expect(await stepsOf('routing-textbook', ['1s crash y', '2s cost w-z 1'])).toContain(
    'z is reached via w, at distance 5.',
  );
});

test('an answer waits for a heartbeat timeout that ends the outage after over a minute', async () => {
  const system = `parts:
  users: { is: clients, rate: 2/s, calls: web }
  web: { is: service, publishes: mq/jobs }
  mq: { is: rabbitmq, heartbeat: 30s }
  mailer: { is: service, count: 2, consumes: mq/jobs }
until: 20s`;
  expect(await answerTo(temporaryFile('mail.yaml', system), ['5s pause mailer-1'])).toMatch(
    /^The recovery waits for the heartbeat timeout\..* The outage lasts \d\d/,
  );
});

test('no step of Dijkstra crosses a changed link that the result avoids', async () => {
  expect((await stepsOf('routing-textbook', ['1s cost x-y 9'])).join()).not.toContain('y is reached via x');
});

test('the answer to a crash does not wait for the heartbeat that ends an earlier pause’s outage', async () => {
  const system = `parts:
  users: { is: clients, rate: 2/s, calls: web }
  web: { is: service, publishes: mq/jobs }
  mq: { is: rabbitmq }
  mailer: { is: service, count: 2, consumes: mq/jobs }
until: 20s`;
  const answer = await answerTo(temporaryFile('mail.yaml', system), ['3s pause mailer-1', '5s crash web']);
  expect(answer).toContain('At 20 s the system has not recovered');
});
