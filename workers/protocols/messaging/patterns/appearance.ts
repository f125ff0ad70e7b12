import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

export const patternsAppearance: ProtocolAppearance<Message> = {
  requestText: () => 'publish',
  nodes: {
    publisher: { name: 'patterns.node.publisher', outline: 'circle', column: 0, setting: 'senders', offersWork: true },
    broker: { name: 'patterns.node.broker', outline: 'diamond', column: 1, setting: 'broker' },
    subscriber: { name: 'patterns.node.subscriber', outline: 'box', column: 2, setting: 'receivers' },
    relay: { name: 'patterns.node.relay', outline: 'circle' },
    peer: { name: 'patterns.node.peer', outline: 'disc' },
  },
  members: ({ pattern }) => ({
    kinds: pattern === 'publish-subscribe' ? { subscriber: 'restart' } : {},
    lists: { receivers: { handling: null, filters: '#' }, repliers: {} },
  }),
  glyphs: {
    Message: { shape: 'square', hue: 'blue' },
    Reply: { shape: 'square', hue: 'blue', hollow: true },
    Ack: { shape: 'circle', hue: 'slate', hollow: true },
    Prune: { shape: 'diamond', hue: 'slate', hollow: true },
    Graft: { shape: 'diamond', hue: 'orange' },
  },
  detail: (message) =>
    'number' in message ? String((message.kind === 'Message' && message.of ? message.of : message).number) : '',
  marks: (each) => ('attempt' in each && each.attempt > 1 ? { attempt: each.attempt } : {}),
  notes,
};
