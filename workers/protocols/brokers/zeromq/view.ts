import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { deliveryNotes } from '../delivery/notes.ts';
import { requestText } from '../requests.ts';
import type { Message } from './state.ts';

const ends = ['node', 'peer'];

/** How messages look, and how heavy the notes are. */
export const zeromqAppearance: ProtocolAppearance<Message> = {
  spelling: 'ZeroMQ',
  title: { en: 'ZeroMQ', zh: 'ZeroMQ 套接字' },
  models: 'libzmq 4.3.5',
  stepsAtNotes: true,
  nodes: {
    producer: { name: 'broker.node.producer', outline: 'tag', column: 0, setting: 'producers' },
    worker: { name: 'zeromq.node.worker', outline: 'tag', column: 1, setting: 'workers' },
    consumer: { name: 'broker.node.consumer', outline: 'tag', column: 2, setting: 'consumers' },
  },
  glyphs: {
    Message: { shape: 'square', hue: 'blue' },
    Answer: { shape: 'square', hue: 'blue', hollow: true },
    Greeting: { shape: 'diamond', hue: 'teal' },
    READY: { shape: 'diamond', hue: 'teal', hollow: true },
    SUBSCRIBE: { shape: 'hexagon', hue: 'orange' },
    CANCEL: { shape: 'hexagon', hue: 'orange', hollow: true },
  },
  versionsIn: () => [],
  times: ['handling'],
  seenThrough: true,
  requestText,
  asks: (['subscribe', 'unsubscribe'] as const).map((kind) => ({
    id: `zeromq-${kind}`,
    fields: [{ name: 'prefix', kind: 'text' }],
    offered: ({ badge }) => badge === 'SUB',
    request: ({ prefix = '' }) => ({ kind, prefix }),
  })),
  notes: {
    ...deliveryNotes,
    'zeromq.connect': { weight: 56, slots: ends },
    'zeromq.open': { weight: 62, slots: [...ends, 'waiting'] },
    'zeromq.subscribed': { weight: 66, slots: [...ends, 'prefix'], forms: { all: [] } },
    'zeromq.lost': { weight: 82, slots: [...ends, 'waiting'], forms: { reconnects: [], unreached: [] } },
    'zeromq.backlog': { weight: 35, slots: ['node', 'number', 'waiting'] },
    'zeromq.blocked': { weight: 83, slots: ['node', 'number'], forms: { answer: [] } },
    'zeromq.unanswered': { weight: 83, slots: [...ends, 'number'], forms: { full: [], mandatory: ['error'] } },
    'zeromq.answered': { weight: 60, slots: ['node', 'from', 'number', 'took'], forms: { unawaited: [] } },
    'zeromq.stale': { weight: 70, slots: ['node', 'from', 'number'] },
    'zeromq.mismatched': { weight: 86, slots: ['node', 'from', 'number', 'awaited'] },
    'zeromq.close': {
      weight: 85,
      slots: ['node', 'waiting', 'unread', 'linger'],
      forms: { endless: [], limited: [], drops: [] },
    },
  },
};
