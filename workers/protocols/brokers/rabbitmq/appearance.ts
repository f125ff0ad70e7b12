import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { deliveryNotes } from '../delivery/notes.ts';
import { handshake } from './handshake.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

export const rabbitmqAppearance: ProtocolAppearance<Message> = {
  spelling: 'RabbitMQ',
  title: { en: 'RabbitMQ', zh: 'RabbitMQ 消息队列' },
  models: ({ version }) => `RabbitMQ ${typeof version === 'string' ? version : '4.2'}`,
  stepsAtNotes: true,
  requestText: (request) => (request as { readonly kind: string }).kind,
  nodes: {
    producer: { name: 'broker.node.producer', outline: 'tag', column: 0, setting: 'producers', offersWork: true },
    broker: { name: 'broker.node.broker', outline: 'frame', column: 1, abreast: true, setting: 'brokers' },
    consumer: { name: 'broker.node.consumer', outline: 'circle', column: 2, setting: 'consumers' },
    program: { name: 'broker.node.program', outline: 'circle', column: 2 },
  },
  members: () => ({
    kinds: { consumer: 'live', producer: 'live' },
    lists: { producers: {}, consumers: { handling: null, consume: null, forwardTo: null } },
  }),
  glyphs: {
    Publish: { shape: 'square', hue: 'blue' },
    Deliver: { shape: 'square', hue: 'blue' },
    Ack: { shape: 'square', hue: 'blue', hollow: true },
    Nack: { shape: 'square', hue: 'orange', hollow: true },
    Return: { shape: 'square', hue: 'orange' },
    Consume: { shape: 'dot', hue: 'slate' },
    Declare: { shape: 'dot', hue: 'slate' },
    DeclareOk: { shape: 'dot', hue: 'slate', hollow: true },
    Get: { shape: 'dot', hue: 'slate' },
    GetEmpty: { shape: 'dot', hue: 'slate', hollow: true },
    Close: { shape: 'diamond', hue: 'orange' },
    Cancel: { shape: 'diamond', hue: 'slate' },
    Blocked: { shape: 'diamond', hue: 'orange' },
    Unblocked: { shape: 'diamond', hue: 'slate', hollow: true },
    Tick: { shape: 'circle', hue: 'slate', hollow: true },
    Command: { shape: 'square', hue: 'slate' },
    Reply: { shape: 'square', hue: 'slate', hollow: true },
    Forward: { shape: 'square', hue: 'slate' },
    Handshake: { shape: 'dot', hue: 'slate' },
    Heartbeat: { shape: 'circle', hue: 'slate', hollow: true },
  },
  called: (message) => (message.kind === 'Handshake' ? handshake[message.step]!.name : message.kind),
  detail: (message) => ('number' in message ? String(message.number) : ''),
  marks: (message) => (message.kind === 'Deliver' && message.attempt > 1 ? { attempt: message.attempt } : {}),
  remembers: true,
  seenThrough: true,
  times: ['message-ttl', 'handling'],
  notes: { ...deliveryNotes, ...notes },
};
