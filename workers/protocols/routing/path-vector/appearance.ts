import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

export const pathVectorAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Path vector', zh: '路径向量' },
  nodes: { network: { name: 'path-vector.node.network', outline: 'tag' } },
  costs: true,
  members: () => ({ kinds: { network: 'by-itself' } }),
  glyphs: {
    Update: { shape: 'hexagon', hue: 'orange' },
    Open: { shape: 'hexagon', hue: 'orange', hollow: true },
    Notification: { shape: 'diamond', hue: 'violet' },
    Keepalive: { shape: 'dot', hue: 'slate' },
  },
  marks: (message) =>
    message.kind === 'Update' && message.offers.every(([, offer]) => offer === null) ? { refused: true } : {},
  detail: (message) =>
    message.kind === 'Update' && message.offers.length === 1 ? (message.offers[0]![1]?.path.join('→') ?? '') : '',
  notes,
};
