import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';

/** What becomes of a POST. */
const outcomes = { created: ['location'], refused: ['status', 'phrase'] };

/** How HTTP looks and how heavy its notes are. */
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
  versionsIn: () => [],
  roles: { server: { look: 'open', hue: 'slate' } },
  notes: {
    'http.look-up': { weight: 70, slots: ['node', 'name', 'path'] },
    'http.unresolved': { weight: 88, slots: ['node', 'name', 'path'] },
    'http.get': { weight: 70, slots: ['node', 'server', 'path', 'connection'], forms: { post: ['length', 'type'] } },
    'http.answer': { weight: 60, slots: ['node', 'path', 'of', 'connection'], forms: outcomes },
    'http.made': { weight: 66, slots: ['node', 'path', 'took'], forms: { waits: ['before'] } },
    'http.chunk': { weight: 45, slots: ['node', 'path', 'length', 'digits'] },
    'http.last-chunk': { weight: 76, slots: ['node', 'path', 'of', 'worked'] },
    'http.read': { weight: 40, slots: ['node', 'path', 'read', 'of'], forms: { chunk: [], kept: [] } },
    'http.take': { weight: 82, slots: ['node', 'path', 'kept'] },
    'http.update': { weight: 62, slots: ['node', 'server', 'path', 'increment'], forms: { connection: [] } },
    'http.room': { weight: 58, slots: ['node', 'path', 'increment'], forms: { connection: [] } },
    'http.stop': {
      weight: 84,
      slots: ['node', 'path', 'sent', 'left', 'stream', 'connection'],
      forms: { connection: [] },
    },
    'http.go-away': { weight: 88, slots: ['node', 'last'], forms: { notice: [] } },
    'http.told-away': {
      weight: 86,
      slots: ['node', 'last', 'again'],
      forms: { notice: [], none: [], alone: [], all: [] },
    },
    'http.ignore': { weight: 83, slots: ['node', 'path', 'stream', 'last'] },
    'http.done': {
      weight: 78,
      slots: ['node', 'path', 'of', 'took'],
      forms: {
        'looked-up': [],
        created: [...outcomes.created, 'worked', 'way'],
        refused: [...outcomes.refused, 'worked', 'way'],
      },
    },
    'http.broken': {
      weight: 88,
      slots: ['node', 'server', 'path', 'read'],
      forms: { post: [], 'given-up': [], unknown: [], certificate: ['error'], gone: [] },
    },
    'http.drop': { weight: 87, slots: ['node', 'browser', 'path', 'left'] },
    'http.complete': { weight: 92, slots: ['node', 'version', 'files', 'took'] },
  },
};
