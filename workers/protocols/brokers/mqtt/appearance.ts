import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { listIn } from '../../../core/util/json.ts';
import { deliveryNotes } from '../delivery/notes.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

export const mqttAppearance: ProtocolAppearance<Message, Request> = {
  spelling: 'MQTT',
  title: { en: 'MQTT', zh: 'MQTT 协议' },
  models: 'mosquitto 2.0.20',
  stepsAtNotes: true,
  nodes: {
    producer: { name: 'broker.node.producer', outline: 'tag', column: 0, setting: 'producers', offersWork: true },
    broker: { name: 'broker.node.broker', outline: 'frame', column: 1, setting: 'broker' },
    consumer: { name: 'broker.node.consumer', outline: 'tag', column: 2, setting: 'consumers' },
  },
  members: ({ carries, consumers, subscriptions }) => ({
    // As a transport, MQTT needs a topic of its own for each node.
    kinds: Array.isArray(carries) && carries.length > 0 ? {} : { consumer: 'live', producer: 'live' },
    lists: { producers: {}, consumers: { handling: null, subscriptions: null, resultTopics: null } },
    // Two instances without a shared subscription would both get every message.
    fixed: listIn(consumers).filter(
      (_node, at) => !(listIn(subscriptions) as readonly string[])[at]?.startsWith('$share/'),
    ),
  }),
  glyphs: {
    PUBLISH: { shape: 'square', hue: 'blue' },
    PUBACK: { shape: 'square', hue: 'blue', hollow: true },
    PUBREC: { shape: 'triangle', hue: 'blue', hollow: true },
    PUBREL: { shape: 'triangle', hue: 'blue' },
    PUBCOMP: { shape: 'square', hue: 'blue', hollow: true },
    CONNECT: { shape: 'diamond', hue: 'teal' },
    CONNACK: { shape: 'diamond', hue: 'teal', hollow: true },
    DISCONNECT: { shape: 'diamond', hue: 'slate' },
    SUBSCRIBE: { shape: 'hexagon', hue: 'orange' },
    SUBACK: { shape: 'hexagon', hue: 'orange', hollow: true },
    UNSUBSCRIBE: { shape: 'hexagon', hue: 'slate' },
    UNSUBACK: { shape: 'hexagon', hue: 'slate', hollow: true },
    PINGREQ: { shape: 'dot', hue: 'slate' },
    PINGRESP: { shape: 'dot', hue: 'slate', hollow: true },
  },
  detail: (message) =>
    message.kind === 'PUBLISH' ? String(message.number || `${message.topic}: ${message.text}`) : '',
  times: ['handling'],
  seenThrough: true,
  marks: (message) => (message.kind === 'PUBLISH' && message.attempt > 1 ? { attempt: message.attempt } : {}),
  roles: { away: { look: 'dashed', hue: 'slate' } },
  asks: [
    {
      id: 'publish-text',
      fields: [
        { name: 'topic', kind: 'text' },
        { name: 'text', kind: 'text' },
      ],
      offered: ({ glyph }) => glyph !== 'broker',
      request: ({ topic = '', text = '' }) => ({ kind: 'publish', topic: topic || 'by-hand', text }),
    },
    {
      id: 'subscribe',
      fields: [{ name: 'filter', kind: 'text' }],
      offered: ({ glyph }) => glyph !== 'broker',
      request: ({ filter }) => ({ kind: 'subscribe', filter: filter || '#' }),
    },
    {
      id: 'take-leave',
      fields: [],
      offered: ({ glyph, role }) => glyph !== 'broker' && role !== 'away',
      request: () => ({ kind: 'disconnect' }),
    },
    { id: 'connect', fields: [], offered: ({ role }) => role === 'away', request: () => ({ kind: 'connect' }) },
  ],
  requestText: ({ kind }) => kind.toUpperCase(),
  notes: { ...deliveryNotes, ...notes },
};
