import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { deliveryNotes } from '../delivery/notes.ts';
import { requestLabel } from '../requests.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

export const zeromqAppearance: ProtocolAppearance<Message> = {
  spelling: 'ZeroMQ',
  title: { en: 'ZeroMQ', zh: 'ZeroMQ 套接字' },
  models: 'libzmq 4.3.5',
  stepsAtNotes: true,
  nodes: {
    producer: { name: 'broker.node.producer', outline: 'tag', column: 0, setting: 'producers', offersWork: true },
    worker: { name: 'zeromq.node.worker', outline: 'tag', column: 1, setting: 'workers' },
    consumer: { name: 'broker.node.consumer', outline: 'tag', column: 2, setting: 'consumers' },
  },
  members: () => ({
    kinds: { worker: 'restart', consumer: 'restart' },
    lists: { workers: {}, consumers: { handling: null, SUBSCRIBE: null, connectFrom: null } },
  }),
  glyphs: {
    Message: { shape: 'square', hue: 'blue' },
    Answer: { shape: 'square', hue: 'blue', hollow: true },
    Greeting: { shape: 'diamond', hue: 'teal' },
    READY: { shape: 'diamond', hue: 'teal', hollow: true },
    SUBSCRIBE: { shape: 'hexagon', hue: 'orange' },
    CANCEL: { shape: 'hexagon', hue: 'orange', hollow: true },
  },
  detail: (message) => ('number' in message ? String(message.number) : ''),
  times: ['handling'],
  seenThrough: true,
  requestText: requestLabel,
  asks: (['subscribe', 'unsubscribe'] as const).map((kind) => ({
    id: `zeromq-${kind}`,
    fields: [{ name: 'prefix', kind: 'text' }],
    offered: ({ badge }) => badge === 'SUB',
    request: ({ prefix = '' }) => ({ kind, prefix }),
  })),
  notes: { ...deliveryNotes, ...notes },
};
