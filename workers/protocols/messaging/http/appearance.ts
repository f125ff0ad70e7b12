import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

export const httpAppearance: ProtocolAppearance<Message> = {
  spelling: 'HTTP',
  nodes: { disc: { name: 'http.node.program', outline: 'disc' } },
  glyphs: {
    GET: { shape: 'circle', hue: 'orange' },
    POST: { shape: 'diamond', hue: 'orange' },
    Data: { shape: 'square', hue: 'blue', hollow: true },
    SETTINGS: { shape: 'dot', hue: 'slate' },
    WINDOW_UPDATE: { shape: 'triangle', hue: 'teal' },
    GOAWAY: { shape: 'hexagon', hue: 'violet' },
  },
  line(message) {
    if (message.kind === 'POST') return `${message.path}, ${message.type}: ${message.body}`;
    if (message.kind === 'GET') return message.path;
    return message.kind === 'Data'
      ? `${message.outcome?.status ?? 200} ${message.path}, ${message.from}–${message.to}`
      : '';
  },
  detail(message) {
    if (message.kind === 'Data') return String(message.outcome?.status ?? message.path);
    return message.kind === 'POST' ? message.body : message.kind === 'GET' ? message.path : '';
  },
  roles: { server: { look: 'open', hue: 'slate' } },
  notes,
};
