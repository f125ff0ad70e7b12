import type { MessageGlyph, ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { notes } from './notes.ts';

const shapes = ['square', 'triangle', 'hexagon', 'diamond', 'circle'] as const;
const hues = ['blue', 'orange', 'teal', 'violet', 'slate'] as const;
const lines = ['solid', 'dashed', 'dotted', 'dash-dot', 'solid'] as const;

/** The first five glyphs differ in both shape and hue; each further five pair shapes and hues differently. */
const glyphsInTurn = hues.flatMap((_hue, round) =>
  shapes.map((shape, at): MessageGlyph => ({ shape, hue: hues[(at + round) % hues.length]!, line: lines[at]! })),
);

function nameOf(message: Json): string {
  const name = isObject(message) ? (message['kind'] ?? message['type']) : message;
  return typeof name === 'string' ? name.slice(0, 40) : 'Message';
}

/** A message's numbers and texts with their names, `id 5`, or else the contents of its only field. */
function fieldsOf(message: JsonObject): string[] {
  const names = Object.keys(message)
    .sort()
    .filter((name) => name !== 'kind' && name !== 'type');
  const plain = names.flatMap((name) => (typeof message[name] === 'object' ? [] : `${name} ${message[name]}`));
  if (plain.length > 0 || names.length !== 1) return plain;
  const only = message[names[0]!]!;
  return isObject(only) ? fieldsOf(only) : [JSON.stringify(only)];
}

function detailOf(message: Json): string {
  const fields = isObject(message) ? fieldsOf(message) : [];
  return fields.length === 0 ? '' : `(${fields.join(', ')})`;
}

/** The appearance of every algorithm that is written with the public interface. */
export const ownAppearance: ProtocolAppearance<Json> = {
  nodes: { disc: { name: 'own.node', outline: 'disc' } },
  roles: {
    'own-leader': { look: 'solid', hue: 'violet', leads: true },
    'own-candidate': { look: 'dashed', hue: 'orange' },
    'own-active': { look: 'solid', hue: 'blue' },
    'own-done': { look: 'solid', hue: 'teal' },
  },
  glyphs: {},
  glyphsInTurn,
  called: nameOf,
  detail: detailOf,
  seenThrough: true,
  remembers: true,
  notes,
};
