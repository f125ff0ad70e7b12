// What mosquitto 2.0 was seen to do. Each test names the observation that it repeats.
import { describe, expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { at, notes, received } from '../../../dev/testing/run.ts';
import { isMatch, subscriptionOf } from './filters.ts';
import { converse, got, payloads } from './testing/clients.ts';

test('retained message: only what a new subscription gets from the store has the flag, and subscribing again sends it again', () => {
  const done = converse({ p: { qos: 1 }, early: {}, late: {} }, [
    [100, 'p', { kind: 'publish', topic: 'r/a', text: 'one', retain: true }],
    [110, 'p', { kind: 'publish', topic: 'r/a', text: 'two', retain: true }],
    [120, 'p', { kind: 'publish', topic: 'r/b', text: 'plain' }],
    [200, 'early', { kind: 'subscribe', filter: 'r/#', qos: 1 }],
    [300, 'p', { kind: 'publish', topic: 'r/a', text: 'three', retain: true }],
    [400, 'early', { kind: 'subscribe', filter: 'r/#', qos: 0 }],
    [500, 'p', { kind: 'publish', topic: 'r/a', text: '', retain: true }],
    [600, 'late', { kind: 'subscribe', filter: 'r/#', qos: 1 }],
  ]);
  expect(got(done, 'early')).toEqual([
    { topic: 'r/a', payload: 'two', qos: 1, retain: true, dup: false },
    { topic: 'r/a', payload: 'three', qos: 1, retain: false, dup: false },
    { topic: 'r/a', payload: 'three', qos: 0, retain: true, dup: false },
    { topic: 'r/a', payload: '', qos: 0, retain: false, dup: false },
  ]);
  expect(got(done, 'late')).toEqual([]);
});

describe('last will', () => {
  const will = { producers: ['c'], willTopic: 'will/%c', willPayload: 'gone', willQos: 1 };
  const watch = [50, 'w', { kind: 'subscribe', filter: 'will/#', qos: 1 }] as const;

  test('DISCONNECT sent: there is none', () => {
    expect(got(converse({ w: {}, c: will }, [watch, [500, 'c', { kind: 'disconnect' }]]), 'w')).toEqual([]);
  });

  test('socket closed without DISCONNECT: it is published at once', () => {
    const done = converse({ w: {}, c: will }, [watch], {
      interventions: [
        at(SECOND, { kind: 'request', node: 'c', process: 'tcp', request: { kind: 'abort', to: 'broker' } }),
      ],
      until: 1.5 * SECOND,
    });
    expect(got(done, 'w')).toEqual([{ topic: 'will/c', payload: 'gone', qos: 1, retain: false, dup: false }]);
  });

  test('another client takes over the same client id: it is published as well', () => {
    const done = converse(
      { w: {}, c: will, twin: { clientId: 'c', connectFrom: [SECOND], consumers: ['twin'] } },
      [watch],
      { until: 1.5 * SECOND },
    );
    expect(payloads(done, 'w')).toEqual(['gone']);
  });

  test('a client is silent, keep-alive 2 s: that is noticed much later than after 1.5 times the keep-alive', () => {
    const done = converse({ w: {}, c: { ...will, keepalive: 2 * SECOND } }, [watch], {
      interventions: [at(SECOND, { kind: 'crash', node: 'c', disk: 'synced' })],
    });
    const [published] = notes(done, 'mqtt.will');
    // mosquitto looks every 5 s; it took 6.7 s there.
    expect(published!.time / SECOND).toBeGreaterThan(1 + 3);
    expect(published!.time / SECOND).toBeLessThan(1 + 3 + 6);
    expect(payloads(done, 'w')).toEqual(['gone']);
  });

  test('MQTT 5, delay of 2 s: it comes that much later', () => {
    const five = { protocolVersion: '5', sessionExpiryInterval: 60 * SECOND };
    const done = converse(
      { w: five, c: { ...will, ...five, willDelayInterval: 2 * SECOND, reconnectPeriod: 10 * SECOND } },
      [watch],
      {
        interventions: [
          at(SECOND, { kind: 'request', node: 'c', process: 'tcp', request: { kind: 'abort', to: 'broker' } }),
        ],
        until: 6 * SECOND,
      },
    );
    expect(notes(done, 'mqtt.will').map(({ time }) => Math.round(time / SECOND))).toEqual([3]);
    expect(payloads(done, 'w')).toEqual(['gone']);
  });
});

describe('QoS 1 redelivery to a persistent session', () => {
  // The subscriber takes an hour for a message, so it acknowledges none.
  const idle = { clean: false, subscriptionQos: 1, handling: [3600 * SECOND] };
  const publish = (time: number, text: string, qos = 1) =>
    [time, 'p', { kind: 'publish', topic: 'q', text, qos }] as const;
  const done = converse(
    { p: {}, s: idle },
    [
      [50, 's', { kind: 'subscribe', filter: 'q' }],
      publish(100, 'a'),
      publish(110, 'b'),
      [500, 's', { kind: 'disconnect' }],
      publish(600, 'while away'),
      publish(610, 'with QoS 0', 0),
      [1000, 's', { kind: 'connect' }],
      [2000, 's', { kind: 'disconnect' }],
      ...Array.from({ length: 8 }, (_item, index) => publish(2100 + index, `n${index + 1}`)),
      [3000, 's', { kind: 'connect' }],
      [4000, 's', { kind: 'disconnect' }],
      [4100, 's', { kind: 'connect', clean: true }],
    ],
    { broker: { max_queued_messages: 5 } },
  );

  test('messages keep their identifiers and have the flag DUP; those with QoS 0 were not queued', () => {
    const ids = received(done, 'PUBLISH').flatMap(({ node, time, input }) =>
      node === 's' && time > SECOND && time < 2 * SECOND ? [(input.message as { readonly id: number }).id] : [],
    );
    expect(got(done, 's', 1000).slice(0, 3)).toEqual([
      { topic: 'q', payload: 'a', qos: 1, retain: false, dup: true },
      { topic: 'q', payload: 'b', qos: 1, retain: false, dup: true },
      { topic: 'q', payload: 'while away', qos: 1, retain: false, dup: false },
    ]);
    // Here SUBSCRIBE has taken no identifier of the broker's.
    expect(ids).toEqual([1, 2, 3]);
  });

  test('max_queued_messages 5: a full queue drops the newest', () => {
    expect(payloads(done, 's', 3000).filter((text) => text.startsWith('n'))).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
    expect(notes(done, 'broker.lose').flatMap(({ time, args }) => (time < 3 * SECOND ? [args['form']] : []))).toEqual([
      'away',
      'full',
      'full',
      'full',
    ]);
  });

  test('the broker says whether it has the session', () => {
    const present = received(done, 'CONNACK').flatMap(({ node, input }) =>
      node === 's' ? [(input.message as { readonly present: boolean }).present] : [],
    );
    expect(present).toEqual([false, true, true, false]);
  });
});

describe('topic filters', () => {
  test.each([
    ['a/b/c', 'a/b/c', true],
    ['a/+/c', 'a/b/c', true],
    ['a/+/c', 'a/b/b/c', false],
    ['a/+', 'a', false],
    ['a/+', 'a/', true],
    ['+', 'a', true],
    ['+', '/a', false],
    ['+/+', '/a', true],
    ['/+', '/a', true],
    ['#', 'a/b/c', true],
    ['#', '/a', true],
    ['a/#', 'a', true],
    ['a/#', 'a/b/c', true],
    ['a/#', 'ab', false],
    ['+/b/#', 'a/b', true],
    ['+/#', 'a', true],
    ['a/b', 'A/b', false],
    ['a//c', 'a//c', true],
    ['a/+/c', 'a//c', true],
    ['foo/#', 'foo/', true],
    ['#', '$SYS/broker/uptime', false],
    ['$SYS/broker/+', '$SYS/broker/uptime', true],
    ['#', '$x/a', false],
    ['+/a', '$x/a', false],
    ['$x/#', '$x/a', true],
    ['$x/+', '$x/a', true],
    ['a', 'a/', false],
    ['a b/c', 'a b/c', true],
  ])('%s and %s', (filter, topic, matches) => {
    expect(isMatch(filter, topic)).toBe(matches);
  });

  test('an invalid one costs the connection', () => {
    expect(['a/#/b', 'a#', 'a+/b', '+foo', ''].map((filter) => subscriptionOf(filter, 0))).toEqual([
      null,
      null,
      null,
      null,
      null,
    ]);
    const done = converse({ c: {} }, [[100, 'c', { kind: 'subscribe', filter: 'a#' }]], { until: SECOND });
    expect(notes(done, 'mqtt.gone').map(({ args }) => args['form'])).toEqual(['refused']);
    expect(received(done, 'SUBACK')).toEqual([]);
  });

  test('three overlapping subscriptions bring one copy', () => {
    const done = converse({ p: {}, s: {} }, [
      ...['a/#', 'a/+', 'a/b'].map((filter, index) => [50 + index, 's', { kind: 'subscribe', filter }] as const),
      [100, 'p', { kind: 'publish', topic: 'a/b', text: 'x' }],
    ]);
    expect(payloads(done, 's')).toEqual(['x']);
  });
});

test('a small message right after SUBACK waits for the delayed ACK, some 40 ms; one after a pause does not', () => {
  const times = [8, 300];
  const done = converse(
    { p: {}, s: {} },
    [
      [6, 's', { kind: 'subscribe', filter: 'x' }],
      ...times.map((time) => [time, 'p', { kind: 'publish', topic: 'x', text: 'x' }] as const),
    ],
    { tcp: { nagle: true } },
  );
  const took = received(done, 'PUBLISH')
    .flatMap(({ node, time }) => (node === 's' ? [time / MILLISECOND] : []))
    .map((time, index) => Math.round(time - times[index]!));
  expect(took).toEqual([42, 2]);
});

test('shared subscriptions: each group gets each message once, in turn, and nothing that was retained (2.0.20)', () => {
  const members = {
    w1: '$share/g/job/#',
    w2: '$share/g/job/#',
    w3: '$share/g/job/#',
    other: '$share/h/job/#',
    plain: 'job/#',
  };
  const names = Object.keys(members) as (keyof typeof members)[];
  const done = converse({ p: {}, w1: {}, w2: {}, w3: {}, other: {}, plain: {} }, [
    [50, 'p', { kind: 'publish', topic: 'job/r', text: 'kept', retain: true }],
    ...names.map((name, index) => [100 + 10 * index, name, { kind: 'subscribe', filter: members[name] }] as const),
    ...Array.from(
      { length: 9 },
      (_item, index) => [200 + 10 * index, 'p', { kind: 'publish', topic: 'job/x', text: `j${index + 1}` }] as const,
    ),
  ]);
  const all = ['j1', 'j2', 'j3', 'j4', 'j5', 'j6', 'j7', 'j8', 'j9'];
  expect(Object.fromEntries(names.map((name) => [name, payloads(done, name)]))).toEqual({
    w1: ['j1', 'j4', 'j7'],
    w2: ['j2', 'j5', 'j8'],
    w3: ['j3', 'j6', 'j9'],
    other: all,
    plain: ['kept', ...all],
  });
});

test('client id takeover and QoS of a delivery: the first client is closed, and a delivery has the lower quality of service', () => {
  const twins = converse(
    {
      one: { clientId: 'same', reconnectPeriod: 60 * SECOND },
      two: { clientId: 'same', consumers: ['two'], connectFrom: [SECOND] },
    },
    [],
    { until: 5 * SECOND },
  );
  expect(notes(twins, 'mqtt.lost').map(({ node }) => node)).toEqual(['one']);
  const done = converse({ p: {}, low: {}, high: {} }, [
    [50, 'low', { kind: 'subscribe', filter: 'x', qos: 0 }],
    [50, 'high', { kind: 'subscribe', filter: 'x', qos: 2 }],
    [100, 'p', { kind: 'publish', topic: 'x', text: '1', qos: 1 }],
  ]);
  expect([got(done, 'low')[0]!.qos, got(done, 'high')[0]!.qos]).toEqual([0, 1]);
});

test('MQTT 5: overlapping subscriptions bring a copy each', () => {
  const done = converse({ p: {}, s: { protocolVersion: '5' } }, [
    ...['a/#', 'a/+'].map((filter) => [50, 's', { kind: 'subscribe', filter }] as const),
    [100, 'p', { kind: 'publish', topic: 'a/b', text: 'x' }],
  ]);
  expect(payloads(done, 's')).toEqual(['x', 'x']);
});

describe('a broker that starts from its database', () => {
  const broker = { persistence: true, autosave_interval: SECOND, qos: 1, subscriptionQos: 1 };
  const jobs = ['1', '2', '3', '4'].map((text) => [9000, 'p', { kind: 'publish', topic: 'job', text }] as const);
  const outage = [
    at(1.5 * SECOND, { kind: 'crash', node: 'broker' }),
    at(3 * SECOND, { kind: 'restart', node: 'broker' }),
  ];
  const member = (name: string) => ({ consumers: [name], subscriptions: ['$share/g/job'] });
  const death = at(1.6 * SECOND, { kind: 'crash', node: 'dead' });

  test('has no member of a shared subscription whose session was not saved', () => {
    const done = converse({ p: {}, dead: member('dead'), alive: member('alive') }, jobs, {
      broker,
      interventions: [...outage, death],
    });
    expect(payloads(done, 'alive')).toEqual(['1', '2', '3', '4']);
  });

  test('lets a saved session expire', () => {
    const five = { protocolVersion: '5', clean: false, sessionExpiryInterval: 5 * SECOND };
    const done = converse({ p: {}, dead: { ...member('dead'), ...five }, alive: member('alive') }, jobs, {
      broker,
      interventions: [...outage, death],
    });
    expect(notes(done, 'mqtt.expired').map(({ time }) => time)).toEqual([6 * SECOND]);
    expect(payloads(done, 'alive')).toEqual(['1', '2', '3', '4']);
  });
});

test('a consumer answers each request on the topic of its origin', () => {
  const asker = (name: string) => ({ consumers: [name], subscriptions: ['replies/%c'] });
  const done = converse(
    {
      a: asker('a'),
      b: asker('b'),
      server: { consumers: ['server'], subscriptions: ['ask'], resultTopics: ['replies/%o'] },
    },
    ['a', 'b', 'a'].map((name) => [100, name, { kind: 'publish', topic: 'ask', text: '?' }] as const),
  );
  expect(['a', 'b'].map((name) => got(done, name).map(({ topic }) => topic))).toEqual([
    ['replies/a', 'replies/a'],
    ['replies/b'],
  ]);
});

describe('SIGTERM', () => {
  const will = { producers: ['c'], publishFrom: 3600 * SECOND, willTopic: 'will', willPayload: 'gone' };
  const watch = [50, 'w', { kind: 'subscribe', filter: 'will' }] as const;

  test.each([
    ['c', []],
    ['broker', ['gone']],
  ])('to %s: the wills that are published are %j', (node, wills) => {
    const done = converse({ w: {}, c: will }, [watch], { interventions: [at(SECOND, { kind: 'stop', node })] });
    expect(payloads(done, 'w')).toEqual(wills);
  });

  test('a consumer finishes and acknowledges the message at hand, and gets the others again', () => {
    const s = { consumers: ['s'], clean: false, subscriptionQos: 1, handling: [SECOND] };
    const asks = ['1', '2'].map((text) => [100, 'p', { kind: 'publish', topic: 'job', text, qos: 1 }] as const);
    const interventions = [at(SECOND / 2, { kind: 'stop', node: 's' }), at(2 * SECOND, { kind: 'restart', node: 's' })];
    expect(payloads(converse({ p: {}, s }, asks, { interventions }), 's')).toEqual(['1', '2', '2']);
  });
});

describe.each([false, true])('mosquittoQuirks %s', (mosquittoQuirks) => {
  test('a shared subscription survives a restart only by the standard', () => {
    const s = { consumers: ['s'], clean: false, subscriptions: ['$share/g/job'] };
    const done = converse({ p: {}, s }, [[5000, 'p', { kind: 'publish', topic: 'job', text: 'x' }]], {
      broker: { mosquittoQuirks, persistence: true },
      interventions: [
        at(SECOND, { kind: 'stop', node: 'broker' }),
        at(2 * SECOND, { kind: 'restart', node: 'broker' }),
      ],
    });
    expect(payloads(done, 's')).toEqual(mosquittoQuirks ? [] : ['x']);
  });

  test('taking over a session that goes on publishes the will only by the standard', () => {
    const c = { producers: ['c'], clean: false, willTopic: 'will' };
    const done = converse({ c }, [], {
      broker: { mosquittoQuirks },
      interventions: [
        at(SECOND, { kind: 'crash', node: 'c', disk: 'synced' }),
        at(2 * SECOND, { kind: 'restart', node: 'c' }),
      ],
      until: 3 * SECOND,
    });
    expect(notes(done, 'mqtt.will')).toHaveLength(mosquittoQuirks ? 0 : 1);
  });
});
