import type { Ask, MessageGlyph, ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { isClient, summaryOf, typeOf, type Message } from './message.ts';
import type { NodeRequest } from './settings.ts';
import { notes } from './notes.ts';

const shapes = ['circle', 'triangle', 'diamond', 'hexagon'] as const;
const hues = ['blue', 'orange', 'teal'] as const;

/** Clients' messages are grey. Others are undeclared, so their type picks the glyph; a reply is its request, hollow. */
function glyphOf({ src, dest, body }: Message): MessageGlyph {
  const type = typeOf(body);
  const hollow = 'in_reply_to' in body || type.endsWith('_ok');
  if (isClient(src) || isClient(dest)) return { shape: 'square', hue: 'slate', hollow };
  const name = type.replace(/_ok$/, '');
  let hash = 0;
  for (let at = 0; at < name.length; at++) hash = (hash * 31 + name.charCodeAt(at)) % 9973;
  return { shape: shapes[hash % shapes.length]!, hue: hues[hash % hues.length]!, hollow };
}

function ask(kind: 'pause' | 'resume', role: string | undefined): Ask {
  const offered: Ask['offered'] = (view) => view.glyph === 'program' && view.role === role;
  return { id: `maelstrom-${kind}`, fields: [], offered, request: () => ({ kind }) };
}

export const maelstromAppearance: ProtocolAppearance<Message, NodeRequest> = {
  spelling: 'Maelstrom',
  models: 'Maelstrom 0.2.4',
  fatalFaults: ['crash'],
  hidesLatency: true,
  fixedTimers: ['operation', 'limit', 'recovery'],
  nodes: {
    program: { name: 'maelstrom.node.program', outline: 'circle' },
    'test-clients': { name: 'maelstrom.node.clients', outline: 'tag', setting: 'clients', offersWork: true },
    'test-service': { name: 'maelstrom.node.service', outline: 'tag', setting: 'services' },
  },
  roles: {
    'maelstrom-paused': { look: 'dashed', hue: 'slate' },
    'maelstrom-failed': { look: 'dashed', hue: 'orange' },
  },
  glyphs: {},
  glyph: glyphOf,
  marks: ({ body }) => (body['type'] === 'error' ? { refused: true } : {}),
  called: ({ body }) => typeOf(body),
  line: ({ src, dest, body }) => `${src} → ${dest} ${summaryOf(body)}`,
  detail({ body }) {
    const carried = body['message'] ?? body['messages'] ?? body['value'];
    return carried === undefined ? '' : JSON.stringify(carried);
  },
  asks: [ask('pause', undefined), ask('resume', 'maelstrom-paused')],
  requestText: ({ kind }) => kind,
  notes,
};
