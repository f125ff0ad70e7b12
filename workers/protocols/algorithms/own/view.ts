import type { MessageGlyph, ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { isObject, type Json } from '../../../core/util/json.ts';

const shapes = ['circle', 'square', 'triangle', 'diamond', 'hexagon'] as const;
const hues = ['blue', 'orange', 'teal', 'violet'] as const;

function nameOf(message: Json): string {
  const name = isObject(message) ? (message['kind'] ?? message['type']) : message;
  return typeof name === 'string' ? name.slice(0, 40) : 'Message';
}

/** Nobody declares the kinds of messages, so a kind's name decides which of twenty glyphs it has. */
function glyphOf(message: Json): MessageGlyph {
  const name = nameOf(message);
  let hash = 0;
  for (let at = 0; at < name.length; at++) hash = (hash * 31 + name.charCodeAt(at)) % 9973;
  return { shape: shapes[hash % shapes.length]!, hue: hues[hash % hues.length]! };
}

const sending = ['sent', 'to'];

/** The appearance of every algorithm that is written with the public interface. */
export const ownAppearance: ProtocolAppearance<Json> = {
  nodes: { disc: { name: 'own.node', outline: 'disc' } },
  roles: {
    'own-leader': { look: 'solid', hue: 'violet' },
    'own-candidate': { look: 'dashed', hue: 'orange' },
    'own-active': { look: 'solid', hue: 'blue' },
    'own-done': { look: 'solid', hue: 'teal' },
  },
  glyphs: {},
  glyph: glyphOf,
  called: nameOf,
  seenThrough: true,
  remembers: true,
  versionsIn: () => [],
  notes: {
    'own.note': { weight: 60, slots: ['node', 'key', 'en', 'zh'] },
    'own.step': {
      weight: 40,
      slots: ['node', 'handler', 'from', 'input', 'changes', 'lines', ...sending],
      forms: {
        start: [],
        'start-sends': [],
        receive: [],
        'receive-sends': [],
        expire: [],
        'expire-sends': [],
        link: [],
        'link-sends': [],
      },
    },
  },
};
