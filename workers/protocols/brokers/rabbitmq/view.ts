import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { deliveryNotes } from '../delivery/notes.ts';
import { handshake } from './handshake.ts';
import type { Message } from './state.ts';

const about = ['origin', 'number'];
const named = ['node', ...about, 'group'];

export const rabbitmqAppearance: ProtocolAppearance<Message> = {
  spelling: 'RabbitMQ',
  title: { en: 'RabbitMQ', zh: 'RabbitMQ 消息队列' },
  models: ({ version }) => `RabbitMQ ${typeof version === 'string' ? version : '4.2'}`,
  stepsAtNotes: true,
  nodes: {
    producer: { name: 'broker.node.producer', outline: 'tag', column: 0, setting: 'producers' },
    broker: { name: 'broker.node.broker', outline: 'frame', column: 1, abreast: true, setting: 'brokers' },
    consumer: { name: 'broker.node.consumer', outline: 'circle', column: 2, setting: 'consumers' },
    program: { name: 'broker.node.program', outline: 'circle', column: 2 },
  },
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
  versionsIn: () => [],
  marks: (message) => (message.kind === 'Deliver' && message.attempt > 1 ? { attempt: message.attempt } : {}),
  remembers: true,
  seenThrough: true,
  times: ['message-ttl', 'handling'],
  notes: {
    ...deliveryNotes,
    'rabbitmq.gone': { weight: 90, slots: ['node', 'from', 'messages', 'numbers'], forms: { elsewhere: [] } },
    'rabbitmq.silent': { weight: 88, slots: ['node', 'from', 'heartbeat'] },
    'rabbitmq.overdue': { weight: 91, slots: ['node', 'from', 'timeout'] },
    'rabbitmq.close': { weight: 88, slots: ['node', 'from', 'code', 'text'] },
    'rabbitmq.dead-letter': {
      weight: 86,
      slots: [...named, 'to', 'attempts'],
      about,
      forms: { rejected: [], expired: ['overstayed'], maxlen: [], delivery_limit: [] },
    },
    'rabbitmq.unused': { weight: 88, slots: ['node', 'group', 'expires', 'messages'] },
    'rabbitmq.resubscribe': { weight: 82, slots: ['node', 'prefetch'] },
    'rabbitmq.returned': { weight: 82, slots: ['node', 'number', 'key'] },
    'rabbitmq.refused': { weight: 82, slots: ['node', 'number', 'took'] },
    'rabbitmq.recover': { weight: 88, slots: ['node', 'messages'] },
    'rabbitmq.lead': { weight: 88, leads: true, slots: ['node', 'messages', 'brokers'] },
    'rabbitmq.stop': { weight: 88, slots: ['node', 'connections'] },
    'rabbitmq.node-down': { weight: 87, slots: ['node', 'from'], forms: { home: ['queues'] } },
    'rabbitmq.cancelled': { weight: 83, slots: ['node', 'from'] },
    'rabbitmq.unconnected': { weight: 82, slots: ['node', 'request'] },
    'rabbitmq.alarm': { weight: 90, slots: ['node', 'bytes', 'watermark'] },
    'rabbitmq.alarm-cleared': { weight: 90, slots: ['node', 'bytes', 'watermark'] },
    'rabbitmq.block': { weight: 88, slots: ['node', 'from'] },
  },
};
