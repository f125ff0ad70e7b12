// Normative statements of MQTT 3.1.1, and of MQTT 5 where it says so, by their numbers in the standard.
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { at, notes, type Run } from '../../../dev/testing/run.ts';
import type { Message, Publish } from './state.ts';
import { converse, got, payloads } from './testing/clients.ts';

type Said = { readonly at: number; readonly message: Message };

/** Packets of some kinds that a node has got, in their order. */
function packets(done: Run, node: string, ...kinds: readonly Message['kind'][]): readonly Said[] {
  return done.events.flatMap(({ node: receiver, time, process, input }) => {
    if (receiver !== node || process !== 'mqtt' || input.kind !== 'receive') return [];
    const message = input.message as Message;
    return kinds.length === 0 || kinds.includes(message.kind) ? [{ at: time / MILLISECOND, message }] : [];
  });
}

const kindsOf = (said: readonly Said[]) => said.map(({ message }) => message.kind);
const idsOf = (said: readonly Said[]) => said.map(({ message }) => ('id' in message ? message.id : null));
const lasting = { clean: false, store: 'disk' } as const;
const subscribe = (client: string, qos: number, filter = 't') =>
  [20, client, { kind: 'subscribe', filter, qos }] as const;
const publish = (time: number, text: string, qos: number, rest: JsonObject = {}) =>
  [time, 'p', { kind: 'publish', topic: 't', text, qos, ...rest }] as const;
/** Breaks a client's connection at a time: what is under way is lost. */
const breakAt = (time: number, client: string) =>
  at(time * MILLISECOND, { kind: 'request', node: client, process: 'tcp', request: { kind: 'abort', to: 'broker' } });

describe('packet identifiers (2.3.1)', () => {
  const done = converse({ p: {}, s: {} }, [
    subscribe('s', 2),
    publish(50, 'a', 0),
    publish(60, 'b', 1),
    publish(70, 'c', 2),
  ]);

  test('MQTT-2.3.1-1, -5: messages with QoS 1 and 2 have one that is not 0, those with QoS 0 have none', () => {
    expect(packets(done, 'broker', 'PUBLISH').map(({ message }) => (message as Publish).id > 0)).toEqual([
      false,
      true,
      true,
    ]);
  });

  test('MQTT-2.3.1-6: each acknowledgement has that of its message', () => {
    const [first, second] = idsOf(packets(done, 'broker', 'PUBLISH')).slice(1);
    expect(idsOf(packets(done, 'p', 'PUBACK'))).toEqual([first]);
    expect(idsOf([...packets(done, 'p', 'PUBREC', 'PUBCOMP'), ...packets(done, 'broker', 'PUBREL')])).toEqual([
      second,
      second,
      second,
    ]);
  });

  test('MQTT-2.3.1-7: SUBACK has that of SUBSCRIBE', () => {
    expect(idsOf(packets(done, 's', 'SUBACK'))).toEqual(idsOf(packets(done, 'broker', 'SUBSCRIBE')));
  });
});

describe('sessions (3.1.2.4)', () => {
  const away = [publish(200, 'one', 1), publish(210, 'two', 2)];
  const back = [[100, 's', { kind: 'disconnect' }], ...away, [300, 's', { kind: 'connect' }]] as const;

  test('MQTT-3.1.2-4, -5: without a clean session, subscriptions go on, and messages with QoS 1 and 2 wait', () => {
    const done = converse({ p: {}, s: lasting }, [subscribe('s', 2), ...back]);
    expect(payloads(done, 's')).toEqual(['one', 'two']);
  });

  test('MQTT-3.1.2-6: with a clean session, nothing is left of it', () => {
    const done = converse({ p: {}, s: { clean: true } }, [subscribe('s', 2), ...back]);
    expect(payloads(done, 's')).toEqual([]);
  });

  test('MQTT-3.1.2-7: what topics retain is no part of a session', () => {
    const done = converse({ p: { clean: true }, s: {} }, [
      publish(50, 'kept', 0, { retain: true }),
      [100, 'p', { kind: 'disconnect' }],
      [200, 's', { kind: 'subscribe', filter: 't' }],
    ]);
    expect(payloads(done, 's')).toEqual(['kept']);
  });

  test('MQTT 5, 3.1.2.11.2: a session outlives its connection for as long as it was asked to', () => {
    const expiring = { protocolVersion: '5', clean: false, sessionExpiryInterval: 2 * SECOND };
    const asks = (time: number) =>
      [
        subscribe('s', 1),
        [100, 's', { kind: 'disconnect' }],
        publish(200, 'one', 1),
        [time, 's', { kind: 'connect' }],
      ] as const;
    expect(payloads(converse({ p: {}, s: expiring }, asks(2000)), 's')).toEqual(['one']);
    expect(payloads(converse({ p: {}, s: expiring }, asks(2200)), 's')).toEqual([]);
  });

  test('MQTT-3.1.4-2: a second client with the same identifier disconnects the first', () => {
    const done = converse(
      {
        one: { clientId: 'same', reconnectPeriod: 60 * SECOND },
        two: { clientId: 'same', consumers: ['two'], connectFrom: [SECOND] },
      },
      [],
    );
    expect(notes(done, 'mqtt.lost').map(({ node }) => node)).toEqual(['one']);
  });
});

describe('keep-alive (3.1.2.10)', () => {
  test('MQTT-3.1.2-23, 3.12.4-1: a client that has nothing to say sends PINGREQ in time, and is answered', () => {
    const done = converse({ c: { keepalive: 2 * SECOND } }, [], { until: 9 * SECOND });
    const times = packets(done, 'broker', 'PINGREQ').map(({ at: time }) => time / 1000);
    expect(times).toHaveLength(4);
    for (const [index, time] of times.entries()) expect(time - (times[index - 1] ?? 0)).toBeLessThanOrEqual(2.1);
    expect(packets(done, 'c', 'PINGRESP')).toHaveLength(4);
  });

  test('MQTT-3.1.2-24: who says nothing for one and a half times as long is disconnected, and nobody before', () => {
    const done = converse({ c: { keepalive: 10 * SECOND } }, [], {
      interventions: [at(SECOND, { kind: 'crash', node: 'c', disk: 'synced' })],
    });
    const [gone] = notes(done, 'mqtt.gone');
    expect(gone!.args['form']).toBe('silent');
    expect(gone!.time).toBeGreaterThan(15 * SECOND);
  });
});

describe('last will (3.1.2.5)', () => {
  const will = { producers: ['c'], willTopic: 'will', willPayload: 'gone', willQos: 1 };
  const watch = subscribe('w', 1, 'will');

  test('MQTT-3.1.2-8, -10: it is published when the connection breaks, and once', () => {
    const done = converse({ w: {}, c: { ...will, reconnectPeriod: 60 * SECOND } }, [watch], {
      interventions: [breakAt(500, 'c')],
    });
    expect(payloads(done, 'w')).toEqual(['gone']);
  });

  test('MQTT-3.1.2-17: with its flag, the topic retains it', () => {
    const done = converse(
      { w: {}, c: { ...will, willRetain: true, reconnectPeriod: 60 * SECOND } },
      [[900, 'w', { kind: 'subscribe', filter: 'will' }]],
      { interventions: [breakAt(500, 'c')] },
    );
    expect(got(done, 'w').map(({ payload, retain }) => [payload, retain])).toEqual([['gone', true]]);
  });

  test('MQTT-3.14.4-3: after DISCONNECT there is none', () => {
    expect(payloads(converse({ w: {}, c: will }, [watch, [500, 'c', { kind: 'disconnect' }]]), 'w')).toEqual([]);
  });

  test('MQTT 5, MQTT-3.1.3-9: who is back before the delay is over is not mourned', () => {
    const five = {
      ...will,
      protocolVersion: '5',
      clean: false,
      sessionExpiryInterval: 60 * SECOND,
      willDelayInterval: 3 * SECOND,
    };
    const after = (reconnectPeriod: number) =>
      payloads(
        converse({ w: {}, c: { ...five, reconnectPeriod } }, [watch], { interventions: [breakAt(500, 'c')] }),
        'w',
      );
    expect([after(2 * SECOND), after(4 * SECOND)]).toEqual([[], ['gone']]);
  });
});

describe('retained messages (3.3.1.3)', () => {
  test('MQTT-3.3.1-6, -7: a new subscription gets the last one of each topic', () => {
    const done = converse({ p: {}, s: {} }, [
      publish(50, 'old', 1, { retain: true }),
      publish(60, 'new', 0, { retain: true }),
      [100, 's', { kind: 'subscribe', filter: '#' }],
    ]);
    expect(payloads(done, 's')).toEqual(['new']);
  });

  test('MQTT-3.3.1-12: a message without the flag leaves it as it is', () => {
    const done = converse({ p: {}, s: {} }, [
      publish(50, 'kept', 0, { retain: true }),
      publish(60, 'passing', 0),
      [100, 's', { kind: 'subscribe', filter: '#' }],
    ]);
    expect(payloads(done, 's')).toEqual(['kept']);
  });
});

describe('subscriptions (3.3.5, 3.8.4, 3.10.4)', () => {
  test('MQTT-3.3.5-1: of subscriptions that overlap, the highest quality of service counts', () => {
    const done = converse({ p: {}, s: {} }, [subscribe('s', 0, '#'), subscribe('s', 2, 't'), publish(50, 'x', 2)]);
    expect(got(done, 's').map(({ qos }) => qos)).toEqual([2]);
  });

  test('MQTT-3.8.4-3: the same filter again replaces the subscription', () => {
    const done = converse({ p: {}, s: {} }, [
      subscribe('s', 2),
      [30, 's', { kind: 'subscribe', filter: 't', qos: 0 }],
      publish(50, 'x', 2),
    ]);
    expect(got(done, 's').map(({ qos }) => qos)).toEqual([0]);
  });

  test('MQTT-3.10.4-1, -5: UNSUBSCRIBE is acknowledged, and ends it', () => {
    const done = converse({ p: {}, s: {} }, [
      subscribe('s', 0),
      [30, 's', { kind: 'unsubscribe', filter: 't' }],
      publish(50, 'x', 0),
    ]);
    expect(packets(done, 's', 'UNSUBACK')).toHaveLength(1);
    expect(payloads(done, 's')).toEqual([]);
  });

  test('MQTT 5, MQTT-4.8.2-4: of those who share a subscription, one gets each message', () => {
    const done = converse({ p: {}, a: {}, b: {} }, [
      subscribe('a', 0, '$share/g/t'),
      subscribe('b', 0, '$share/g/t'),
      publish(50, '1', 0),
      publish(60, '2', 0),
      publish(70, '3', 0),
    ]);
    expect([...payloads(done, 'a'), ...payloads(done, 'b')].sort()).toEqual(['1', '2', '3']);
  });
});

describe('quality of service (4.3)', () => {
  const flow = (qos: number) => converse({ p: {}, s: {} }, [subscribe('s', 2), publish(50, 'x', qos)]);

  test('MQTT-4.3.1-1: with QoS 0 a message is sent once, and nobody answers', () => {
    const done = flow(0);
    expect(kindsOf(packets(done, 'p'))).toEqual(['CONNACK']);
    expect(payloads(done, 's')).toEqual(['x']);
  });

  test('MQTT-4.3.2-1, -2: with QoS 1 it is answered by PUBACK', () => {
    expect(kindsOf(packets(flow(1), 'p'))).toEqual(['CONNACK', 'PUBACK']);
  });

  test('MQTT-4.3.3-1, -2: with QoS 2 by PUBREC, and PUBREL by PUBCOMP', () => {
    const done = flow(2);
    expect(kindsOf(packets(done, 'p'))).toEqual(['CONNACK', 'PUBREC', 'PUBCOMP']);
    expect(kindsOf(packets(done, 's'))).toEqual(['CONNACK', 'SUBACK', 'PUBLISH', 'PUBREL']);
  });

  test('MQTT-4.3.3-2: a message that comes again before PUBREL is not handed on again', () => {
    // The connection breaks when the broker has the message, and before PUBREC is back.
    const done = converse(
      { p: { ...lasting, reconnectPeriod: 100 * MILLISECOND }, s: {} },
      [subscribe('s', 2), publish(50, 'x', 2)],
      { interventions: [breakAt(51.5, 'p')] },
    );
    expect(packets(done, 'broker', 'PUBLISH').map(({ message }) => (message as Publish).attempt)).toEqual([1, 2]);
    expect(notes(done, 'mqtt.twice')).toHaveLength(1);
    expect(payloads(done, 's')).toEqual(['x']);
  });

  test('MQTT-4.3.3-1: once PUBREL was sent, PUBLISH is not sent again, but PUBREL is', () => {
    const done = converse(
      { p: { ...lasting, reconnectPeriod: 100 * MILLISECOND }, s: {} },
      [subscribe('s', 2), publish(50, 'x', 2)],
      { interventions: [breakAt(53.5, 'p')] },
    );
    expect(kindsOf(packets(done, 'broker', 'PUBLISH', 'PUBREL')).filter((kind) => kind === 'PUBLISH')).toHaveLength(1);
    expect(packets(done, 'broker', 'PUBREL').length).toBeGreaterThan(0);
    expect(payloads(done, 's')).toEqual(['x']);
  });
});

describe('what happens to a message when its subscriber dies (4.4)', () => {
  /** The subscriber needs 200 ms for a message, and dies after 100. */
  const die = (qos: number, store: 'memory' | 'disk') =>
    converse(
      { p: {}, s: { clean: false, store, handling: [200 * MILLISECOND], keepalive: 2 * SECOND } },
      [subscribe('s', 2), publish(50, 'x', qos)],
      {
        interventions: [
          at(150 * MILLISECOND, { kind: 'crash', node: 's' }),
          at(SECOND, { kind: 'restart', node: 's' }),
        ],
      },
    );
  const handled = (done: Run) => notes(done, 'broker.handle').length;

  test('QoS 0: it is lost', () => {
    expect(handled(die(0, 'disk'))).toBe(0);
  });

  test('MQTT-4.4.0-1, MQTT-3.3.1-1: QoS 1: it comes again, with the flag DUP and its old identifier', () => {
    const done = die(1, 'memory');
    expect(
      packets(done, 's', 'PUBLISH').map(({ message }) => [(message as Publish).id, (message as Publish).attempt]),
    ).toEqual([
      [1, 1],
      [1, 2],
    ]);
    expect(handled(done)).toBe(1);
  });

  test('QoS 2: it is released again, to a subscriber that still has it: one that kept it in memory has promised too much', () => {
    expect([handled(die(2, 'disk')), handled(die(2, 'memory'))]).toEqual([1, 0]);
  });
});

describe('order (4.6)', () => {
  const many = Array.from({ length: 12 }, (_item, index) => publish(200 + index, String(index + 1), 1));
  const inOrder = many.map(([, , { text }]) => text);

  test('MQTT-4.6.0-1, -6: what waits, and what is sent again, comes in the order in which it was published', () => {
    const done = converse(
      { p: {}, s: { ...lasting, handling: [3600 * SECOND] } },
      [
        subscribe('s', 1),
        [100, 's', { kind: 'disconnect' }],
        ...many,
        [500, 's', { kind: 'connect' }],
        [800, 's', { kind: 'disconnect' }],
        [900, 's', { kind: 'connect' }],
      ],
      { broker: { max_inflight_messages: 20 } },
    );
    expect(payloads(done, 's', 500)).toEqual([...inOrder, ...inOrder]);
  });

  test('MQTT 5, MQTT-3.3.4-9: never more are under way than the receiver takes', () => {
    const done = converse({ p: {}, s: { protocolVersion: '5', receiveMaximum: 3, handling: [3600 * SECOND] } }, [
      subscribe('s', 1),
      ...many,
    ]);
    expect(payloads(done, 's')).toEqual(['1', '2', '3']);
  });
});
