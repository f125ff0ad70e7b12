// What the built-in scenarios do not say.
import { expect, test } from 'vitest';
import { encode } from '../../../wire/codec.ts';
import { amqp } from '../../../wire/codecs/brokers/amqp.ts';
import { headsOf, PAYLOAD_MAX, rabbitmqBytes } from './bytes.ts';
import { sizeOf } from './size.ts';
import type { Message } from './state.ts';

const content = { origin: 'p', number: 1, bytes: 5, exchange: '', key: 'jobs', persistent: true, connection: 1 };
const delivery = { kind: 'Deliver', tag: 1, queue: 'jobs', redelivered: false, attempt: 1, ...content } as const;
const carriage = {
  packet: 'p',
  from: 'p',
  to: 'broker',
  bytes: 0,
  state: null,
  config: {},
  addressOf: () => '10.0.0.1',
};

test.each<readonly [string, Message]>([
  ['a body in two frames', { ...delivery, bytes: PAYLOAD_MAX + 1 }],
  ['a key with characters of two, three and four bytes', { ...delivery, key: 'é中😀' }],
  ['Declare', { kind: 'Declare', queue: 'jobs', durable: true, passive: false, connection: 1 }],
  ['Declare-Ok', { kind: 'DeclareOk', queue: 'jobs', messages: 2, consumers: 1, connection: 1 }],
  ['the answer to Get', { ...delivery, left: 3 }],
])('%s is as long as the run says', (_, message) => {
  const frames = [rabbitmqBytes.fields(message, carriage)].flat();
  expect(frames.reduce((sum, frame) => sum + encode(amqp, frame, 'client').bytes.length, 0)).toBe(sizeOf(message));
});

test('Get is answered with Get-Ok, which says how many messages are left (amqp0-9-1.xml, basic.get-ok)', () => {
  expect(headsOf({ ...delivery, left: 3 })[0]).toMatchObject({
    class: 60,
    method: 71,
    arguments: { message_count: 3 },
  });
});
