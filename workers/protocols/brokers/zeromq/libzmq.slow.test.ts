// What libzmq 4.3 was seen to do. Each test names the observation that it repeats.
import { describe, expect, test } from 'vitest';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { scenarioOf } from '../../../dev/testing/small.ts';
import { at, metric, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { link, nodesOf } from '../../shared/scenarios/topology.ts';
import type { State } from './state.ts';

/** One producer `p`, linked to consumers that are 1 ms away. */
function talk(
  consumers: readonly string[],
  config: JsonObject,
  until: Nanoseconds = 10 * SECOND,
  interventions: readonly AddressedIntervention[] = [],
  tcp: JsonObject = {},
  bugs: readonly string[] = [],
): Run {
  const topology = {
    nodes: nodesOf(['p', ...consumers]),
    links: consumers.map((consumer) => link('p', consumer, { latency: MILLISECOND, bandwidth: 0, queue: 1e9 })),
  };
  const processes = [
    { protocol: 'tcp', nodes: 'all', config: { carries: ['zeromq'], nagle: false, ...tcp } },
    {
      protocol: 'zeromq',
      nodes: 'all',
      config: { producers: ['p'], consumers, handling: [0], publishFrom: 100 * MILLISECOND, ...config },
    },
  ] as const;
  return run(scenarioOf(topology, processes, { horizon: until, bugs }), until, interventions);
}

/** The numbers of the messages that a consumer has got, or is done with. */
function numbers(done: Run, consumer: string, key = 'broker.deliver'): readonly number[] {
  return notes(done, key).flatMap(({ node, args }) => (node === consumer ? [Number(args['number'])] : []));
}
const crash = (time: number, node: string) => at(time * MILLISECOND, { kind: 'crash', node });
const restart = (time: number, node: string) => at(time * MILLISECOND, { kind: 'restart', node });

test('PUB drops for a slow subscriber: it never waits, and the slow one has what the marks and the buffers hold', () => {
  const marks = {
    pattern: 'PUB/SUB',
    SNDHWM: 10,
    RCVHWM: 10,
    SNDBUF: 8192,
    publishRate: 300,
    messages: 300,
    messageBytes: 20_000,
    handling: [3 * SECOND, 0],
  };
  const done = talk(['slow', 'fast'], marks, 90 * SECOND, [], { receiveBuffer: 65_536 });
  const slow = numbers(done, 'slow', 'broker.handle');
  // Both marks, one at work, one being decoded, and up to four in TCP.
  expect(slow.length).toBeGreaterThanOrEqual(20);
  expect(slow.length).toBeLessThanOrEqual(26);
  expect(slow[0]).toBe(1);
  expect(notes(done, 'broker.publish')[0]?.args['form']).toBe('subscribers');
  expect(notes(done, 'zeromq.blocked')).toEqual([]);
  expect(numbers(done, 'fast').length).toBeGreaterThan(270);
});

describe('PUSH blocks at the high-water mark', () => {
  const large = {
    pattern: 'PUSH/PULL',
    messages: 12,
    publishRate: 1000,
    messageBytes: 1_000_000,
    SNDHWM: 3,
    RCVHWM: 3,
  };

  test('without any peer it cannot send', () => {
    const done = talk(['late'], { ...large, connectFrom: [5 * SECOND] }, 4 * SECOND);
    expect(notes(done, 'zeromq.blocked')).toHaveLength(1);
    expect(notes(done, 'broker.publish')).toEqual([]);
  });

  test('when all are full it waits, and in the end all arrive', () => {
    const done = talk(['slow'], { ...large, handling: [SECOND] }, 60 * SECOND, [], { receiveBuffer: 65_536 });
    expect(notes(done, 'zeromq.blocked').length).toBeGreaterThan(0);
    expect(numbers(done, 'slow', 'broker.handle')).toHaveLength(12);
  });
});

describe('REQ and REP', () => {
  const asking = {
    pattern: 'REQ/REP',
    binds: 'consumers',
    messages: 4,
    publishRate: 100,
    handling: [50 * MILLISECOND],
  };

  test('state machine: the second request goes only after the first answer; with REQ_RELAXED at once', () => {
    const times = (relaxed: boolean) =>
      notes(talk(['s'], { ...asking, REQ_RELAXED: relaxed }), 'broker.publish').map(({ time }) =>
        Math.round(time / MILLISECOND),
      );
    expect(times(false)).toEqual([100, 152, 204, 256]);
    expect(times(true)).toEqual([100, 110, 120, 130]);
  });

  test('REP dies after receiving: the request is not sent again, and REQ can neither receive nor send', () => {
    const done = talk(['s'], asking, 10 * SECOND, [crash(120, 's'), restart(500, 's')]);
    expect(numbers(done, 's')).toEqual([1]);
    expect(notes(done, 'zeromq.answered')).toEqual([]);
    expect(notes(done, 'broker.publish')).toHaveLength(1);
  });
});

test.each(['PUSH/PULL', 'DEALER/ROUTER'])('%s sends round-robin, and without a peer that has gone', (pattern) => {
  const peers = ['peer1', 'peer2', 'peer3'];
  const done = talk(
    peers,
    { pattern, messages: 15, publishRate: 100, connectFrom: [0, MILLISECOND, 2 * MILLISECOND] },
    SECOND,
    [crash(185, 'peer2')],
  );
  expect(peers.map((peer) => numbers(done, peer))).toEqual([
    [1, 4, 7, 10, 12, 14],
    [2, 5, 8],
    [3, 6, 9, 11, 13, 15],
  ]);
});

test('a connecting PUSH queues for peers that are not there yet: half of the messages for each', () => {
  const done = talk(['first', 'second'], {
    pattern: 'PUSH/PULL',
    binds: 'consumers',
    messages: 6,
    publishRate: 1000,
    connectFrom: [SECOND, 2 * SECOND],
  });
  expect([numbers(done, 'first'), numbers(done, 'second')]).toEqual([
    [1, 3, 5],
    [2, 4, 6],
  ]);
});

test('slow joiner and prefix filters: what is sent before the subscription has arrived is lost; filters are prefixes', () => {
  const filter = { pattern: 'PUB/SUB', SUBSCRIBE: ['a'], messageKeys: ['a1', 'a2', 'b1', 'ab', 'A'], messages: 5 };
  expect(numbers(talk(['s'], { ...filter, publishRate: 10, publishFrom: 0 }), 's')).toEqual([2, 4]);
  expect(numbers(talk(['s'], { ...filter, publishRate: 10, publishFrom: 100 * MILLISECOND }), 's')).toEqual([1, 2, 4]);
});

test('a message arrives once even if several prefixes match, and still after one of them is unsubscribed', () => {
  const asked = (time: number, kind: string, prefix: string) =>
    at(time * MILLISECOND, { kind: 'request', node: 's', process: 'zeromq', request: { kind, prefix } });
  const actions = [asked(50, 'subscribe', 'ab'), asked(150, 'unsubscribe', 'ab'), asked(299.5, 'unsubscribe', 'a')];
  const done = talk(
    ['s'],
    { pattern: 'PUB/SUB', SUBSCRIBE: ['a'], messageKeys: ['abc', 'abd'], messages: 4 },
    SECOND,
    actions,
  );
  expect([numbers(done, 's'), violations(done)]).toEqual([[1, 2], []]);
});

test.each([
  [false, undefined],
  [true, 'EHOSTUNREACH'],
])(
  'ROUTER drops an answer whose peer is gone, even if that has connected again; ROUTER_MANDATORY %s: error %s',
  (ROUTER_MANDATORY, error) => {
    const done = talk(
      ['s'],
      { pattern: 'DEALER/ROUTER', binds: 'consumers', messages: 1, handling: [50 * MILLISECOND], ROUTER_MANDATORY },
      5 * SECOND,
      [crash(120, 'p'), restart(130, 'p')],
    );
    expect(numbers(done, 's', 'broker.handle')).toEqual([1]);
    expect(notes(done, 'zeromq.answered')).toEqual([]);
    expect(notes(done, 'zeromq.unanswered').map(({ args }) => args['error'])).toEqual([error]);
  },
);

test('ROUTER: an automatic routing id has 5 bytes and begins with 0; a peer that connects again gets the next one', () => {
  const idsAt = (until: Nanoseconds) =>
    (
      talk(['s'], { pattern: 'DEALER/ROUTER', binds: 'consumers' }, until, [
        crash(500, 'p'),
        restart(600, 'p'),
      ]).kernel.worldView.state('s', 'zeromq') as State
    ).pipes.map(({ routingId = '' }) => routingId);
  const ids = [...idsAt(400 * MILLISECOND), ...idsAt(SECOND)];
  expect(ids).toEqual([expect.stringMatching(/^00[\da-f]{8}$/), expect.stringMatching(/^00[\da-f]{8}$/)]);
  expect(parseInt(ids[1]!, 16) - parseInt(ids[0]!, 16)).toBe(1);
});

test('IMMEDIATE: nothing waits for a peer that is not there (zmq_setsockopt)', () => {
  const done = talk(['first', 'second'], {
    pattern: 'PUSH/PULL',
    binds: 'consumers',
    IMMEDIATE: true,
    messages: 6,
    publishRate: 1000,
    connectFrom: [SECOND, 2 * SECOND],
  });
  expect([numbers(done, 'first'), numbers(done, 'second')]).toEqual([[1, 2, 3, 4, 5, 6], []]);
});

test('PULL reads from its peers in turn, though one has sent all its messages first (RFC 30)', () => {
  const topology = {
    nodes: nodesOf(['near', 'far', 's']),
    links: [link('near', 's', { latency: MILLISECOND }), link('far', 's', { latency: 20 * MILLISECOND })],
  };
  const config = { producers: ['near', 'far'], consumers: ['s'], messages: 3, publishRate: 1000, publishFrom: SECOND };
  const done = run(
    scenarioOf(topology, [
      { protocol: 'tcp', nodes: 'all', config: { carries: ['zeromq'], nagle: false } },
      { protocol: 'zeromq', nodes: 'all', config },
    ]),
    2 * SECOND,
  );
  expect(notes(done, 'broker.handle').map(({ args }) => args['origin'])).toEqual([
    // The turn was the first peer's again before the second had a message.
    'near',
    'near',
    'far',
    'near',
    'far',
    'far',
  ]);
});

test.each([
  ['zeromq-no-lockstep', 'zeromq.lockstep', { pattern: 'REQ/REP', binds: 'consumers' }],
  ['zeromq-push-drops', 'zeromq.waits', { pattern: 'PUSH/PULL', connectFrom: [SECOND] }],
  ['zeromq-filter-ignored', 'zeromq.filter', { pattern: 'PUB/SUB', SUBSCRIBE: ['a'], messageKeys: ['b'] }],
])('without the rule %s, the check %s fails', (bug, invariant, config) => {
  const brokenWith = (bugs: readonly string[]) =>
    violations(
      talk(
        ['s'],
        { ...config, messages: 3, publishRate: 1000, handling: [10 * MILLISECOND] },
        5 * SECOND,
        [],
        {},
        bugs,
      ),
    ).map((violation) => violation.split(' ')[0]);
  expect(brokenWith([])).toEqual([]);
  expect(brokenWith([bug])).toContain(invariant);
});

test.each([
  [-1, 4000],
  [8192, expect.toSatisfy((handled: number) => handled < 3000)],
])('1 MB/s over 40 ms, SNDBUF %i: only a small fixed buffer loses messages', (SNDBUF, handled) => {
  const topology = {
    nodes: nodesOf(['p', 's']),
    links: [link('p', 's', { latency: 40 * MILLISECOND, bandwidth: 1e9, queue: 1e6 })],
  };
  const workload = { messageBytes: 1000, publishRate: 1000, messages: 4000, publishFrom: SECOND, handling: [0] };
  const config = { pattern: 'PUB/SUB', producers: ['p'], consumers: ['s'], SNDBUF, ...workload };
  const processes = [
    { protocol: 'tcp', nodes: 'all', config: { carries: ['zeromq'], nagle: false } },
    { protocol: 'zeromq', nodes: 'all', config },
  ] as const;
  expect(metric(run(scenarioOf(topology, processes), 20 * SECOND), 'messagesHandled')).toEqual(handled);
});

test.each([
  [false, [[1, 2]], []],
  [true, [], [2]],
])(
  'REQ_RELAXED, REQ_CORRELATE %s: which answer is taken for that of the second request',
  (REQ_CORRELATE, wrong, right) => {
    const relaxed = { pattern: 'REQ/REP', binds: 'consumers', REQ_RELAXED: true, REQ_CORRELATE };
    const done = talk(['s'], { ...relaxed, messages: 2, publishRate: 10, handling: [150 * MILLISECOND] });
    expect(notes(done, 'zeromq.mismatched').map(({ args }) => [args['number'], args['awaited']])).toEqual(wrong);
    expect(notes(done, 'zeromq.answered').map(({ args }) => args['number'])).toEqual(right);
    expect(metric(done, 'answersMismatched')).toBe(wrong.length);
  },
);

test('a PUB that connects keeps the subscription of a SUB that is down, and queues for it', () => {
  const config = { pattern: 'PUB/SUB', binds: 'consumers', messages: 5 };
  expect(numbers(talk(['s'], config, 2 * SECOND, [crash(150, 's'), restart(900, 's')]), 's')).toEqual([1, 2, 3, 4, 5]);
});

test('after a power failure of a PULL, a PUSH that binds loses a message to the old connection', () => {
  const outage = [at(150 * MILLISECOND, { kind: 'crash', node: 's', disk: 'synced' }), restart(160, 's')];
  const done = talk(['s'], { messages: 4 }, 2 * SECOND, outage);
  expect([numbers(done, 's'), metric(done, 'messagesLost'), violations(done)]).toEqual([[1, 3, 4], 1, []]);
});
