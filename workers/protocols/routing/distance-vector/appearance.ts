import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { nodes } from '../nodes.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

export const distanceVectorAppearance: ProtocolAppearance<Message> = {
  title: { en: 'Distance vector', zh: '距离向量' },
  nodes,
  costs: true,
  members: () => ({ kinds: { router: 'by-itself' } }),
  glyphs: {
    Response: { shape: 'hexagon', hue: 'violet' },
    Request: { shape: 'hexagon', hue: 'violet', hollow: true },
  },
  detail: (message) =>
    message.kind === 'Response' ? message.routes.map(([to, metric]) => `${to}=${metric}`).join(' ') : '',
  pseudocode: true,
  notes,
};
