import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Version } from '../../../core/model/presentation/process-view.ts';
import { versionOf } from './versions.ts';
import type { Message, Request } from './state.ts';
import { notes } from './notes.ts';

function carried(message: Message): readonly Version[] {
  return 'rumours' in message ? message.rumours.map(versionOf).filter((version) => version !== null) : [];
}

export const gossipAppearance: ProtocolAppearance<Message, Request> = {
  models: 'memberlist 0.2, Serf 0.9',
  title: { en: 'Gossip (SWIM)', zh: 'Gossip（SWIM）' },
  nodes: { member: { name: 'gossip.node.member', outline: 'circle' } },
  members: () => ({ kinds: { member: 'restart' }, cluster: 'member' }),
  glyphs: {
    Gossip: { shape: 'square', hue: 'blue' },
    Ping: { shape: 'circle', hue: 'slate' },
    Ack: { shape: 'circle', hue: 'slate', hollow: true },
    IndirectPing: { shape: 'triangle', hue: 'orange' },
    Nack: { shape: 'triangle', hue: 'orange', hollow: true },
    PushPull: { shape: 'hexagon', hue: 'teal' },
  },
  versionsIn: carried,
  marks(message) {
    if (!('rumours' in message) || message.kind === 'Gossip') return {};
    return message.rumours.length > 0 ? { entries: message.rumours.length } : { small: true };
  },
  roles: { leaving: { look: 'dashed', hue: 'slate' }, left: { look: 'dashed', hue: 'slate' } },
  asks: [
    {
      id: 'gossip.event',
      fields: [{ name: 'rumour', kind: 'text' }],
      offered: ({ role }) => role !== 'left',
      request: ({ rumour }) => ({ kind: 'event', name: rumour || 'hello' }),
    },
    { id: 'gossip.leave', fields: [], offered: ({ role }) => role === undefined, request: () => ({ kind: 'leave' }) },
    { id: 'gossip.join', fields: [], offered: ({ role }) => role === 'left', request: () => ({ kind: 'join' }) },
  ],
  requestText: (request) => ('name' in request ? request.name : request.kind),
  notes,
};
