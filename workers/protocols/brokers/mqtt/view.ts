import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { deliveryNotes } from '../delivery/notes.ts';
import type { Message, Request } from './state.ts';

const client = ['node', 'client'];
const server = ['node', 'broker'];

/** How packets look, and how heavy the notes are. */
export const mqttAppearance: ProtocolAppearance<Message, Request> = {
  spelling: 'MQTT',
  title: { en: 'MQTT', zh: 'MQTT 协议' },
  models: 'mosquitto 2.0.20',
  stepsAtNotes: true,
  nodes: {
    producer: { name: 'broker.node.producer', outline: 'tag', column: 0, setting: 'producers' },
    broker: { name: 'broker.node.broker', outline: 'frame', column: 1, setting: 'broker' },
    consumer: { name: 'broker.node.consumer', outline: 'tag', column: 2, setting: 'consumers' },
  },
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
  versionsIn: () => [],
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
  notes: {
    ...deliveryNotes,
    'mqtt.connect': { weight: 56, slots: [...server, 'keepalive'], forms: { clean: [] } },
    'mqtt.connected': { weight: 62, slots: [...server, 'unfinished'], forms: { resumed: [] } },
    'mqtt.lost': { weight: 81, slots: [...server, 'again'], forms: { refused: [], silent: [] } },
    'mqtt.leave': { weight: 80, slots: server },
    'mqtt.session': { weight: 64, slots: [...client, 'unfinished', 'waiting'], forms: { resumed: [] } },
    'mqtt.gone': {
      weight: 82,
      slots: [...client, 'unfinished'],
      forms: { left: [], lost: [], silent: [], refused: [], replaced: [] },
    },
    'mqtt.expired': { weight: 83, slots: client },
    'mqtt.refuse': { weight: 83, slots: [...client, 'text'] },
    'mqtt.subscribed': { weight: 60, slots: [...client, 'filter', 'qos'] },
    'mqtt.will': { weight: 86, slots: [...client, 'topic', 'text'], forms: { silent: [] } },
    'mqtt.retain': { weight: 42, slots: ['node', 'topic', 'origin', 'text'], forms: { cleared: [] } },
    'mqtt.learn': { weight: 85, slots: ['node', 'topic', 'text', 'origin', 'number'], forms: { retained: [] } },
    'mqtt.twice': { weight: 84, slots: ['node', 'from', 'id', 'origin', 'number', 'topic'] },
    'mqtt.shutdown': { weight: 87, slots: ['node', 'messages'], forms: { saves: [] } },
    'mqtt.save': { weight: 50, slots: ['node', 'sessions', 'messages', 'retained'] },
  },
};
