/**
 * Templates: text with named slots `{slot}` and four semantic marks, which never specify a style: `<n>` a node, `<h>`
 * the user's intervention, `<v>` a variable, `<b>` an important number. `{slot:byte|bytes}` chooses the singular or
 * plural by the slot's value. In a key step, `{slot+}` and `{slot*}` list the values of several observations.
 * A template is parsed before its slots are filled, so that no value can ever become markup.
 */
import type { NoteArgs } from '../event.ts';

export type TemplateMark = 'n' | 'h' | 'v' | 'b';

/** `listed` is the `+` or `*` after the slot's name, or empty. */
export type TemplateSlot = { readonly slot: string; readonly listed: string } & (
  | { readonly kind: 'slot' }
  | { readonly kind: 'plural'; readonly one: string; readonly other: string }
);

export type TemplatePiece =
  | { readonly kind: 'text'; readonly text: string }
  | TemplateSlot
  | { readonly kind: 'mark'; readonly mark: TemplateMark; readonly pieces: readonly TemplatePiece[] };

const token = /<(\/?)([nhvb])>|\{(\w+)([+*]?)(?::([\p{L}\w ]+)\|([\p{L}\w ]+))?\}/gu;

/** The cache size: more than one screen needs, but small enough to drop the templates of closed runs. */
const PARSED_MAX = 500;
const parsed = new Map<string, readonly TemplatePiece[]>();

/** @throws Error where a mark is not closed in order: a mistake in a text file. */
export function parseTemplate(template: string): readonly TemplatePiece[] {
  const known = parsed.get(template);
  if (known) return known;
  const pieces = parse(template);
  if (parsed.size >= PARSED_MAX) parsed.clear();
  parsed.set(template, pieces);
  return pieces;
}

function readSlot([, , , slot = '', listed = '', one, other]: readonly string[]): TemplateSlot {
  return one && other ? { kind: 'plural', slot, listed, one, other } : { kind: 'slot', slot, listed };
}

function parse(template: string): readonly TemplatePiece[] {
  type Open = { readonly mark: TemplateMark | null; readonly pieces: TemplatePiece[] };
  const root: Open = { mark: null, pieces: [] };
  const open: Open[] = [root];
  let end = 0;
  const top = (): Open => open.at(-1) ?? root;
  for (const match of template.matchAll(token)) {
    if (match.index > end) top().pieces.push({ kind: 'text', text: template.slice(end, match.index) });
    end = match.index + match[0].length;
    const [, closing, tag] = match;
    if (tag === undefined) top().pieces.push(readSlot(match));
    else if (closing === '') open.push({ mark: tag as TemplateMark, pieces: [] });
    else close(tag as TemplateMark);
  }
  if (end < template.length) top().pieces.push({ kind: 'text', text: template.slice(end) });
  if (open.length > 1) throw new Error(`Unclosed <${top().mark}> in "${template}"`);
  return root.pieces;

  function close(mark: TemplateMark): void {
    const closed = open.pop();
    if (!closed || closed.mark !== mark) throw new Error(`Unexpected </${mark}> in "${template}"`);
    top().pieces.push({ kind: 'mark', mark, pieces: closed.pieces });
  }
}

const isMark = ([, , tag]: readonly string[]): boolean => tag !== undefined;

/** A template as plain text. */
export function fillTemplate(template: string, fill: (slot: TemplateSlot, isNode: boolean) => string): string {
  let lastMark = '';
  return template.replace(token, (...match: [string, ...string[]]) => {
    if (!isMark(match)) return fill(readSlot(match), lastMark === '<n>');
    lastMark = match[0];
    return '';
  });
}

export function listSlots(template: string): readonly TemplateSlot[] {
  return [...template.matchAll(token)].filter((match) => !isMark(match)).map(readSlot);
}

/** The singular or plural for a slot, chosen by its number (which may already be formatted) or by its list's length. */
export function pluralText({ slot, one, other }: Extract<TemplateSlot, { kind: 'plural' }>, args: NoteArgs): string {
  const value = args[slot];
  return Number(Array.isArray(value) ? value.length : value) === 1 ? one : other;
}

/** The keys whose text serves, the best first: `count` chooses `key_one` or `key_other`, and `form` chooses `key_FORM`. */
export function listVariants(key: string, { count, form }: NoteArgs): string[] {
  const plurals = count === undefined ? [''] : count === 1 ? ['_one', '_other', ''] : ['_other', ''];
  const names = typeof form === 'string' ? [`${key}_${form}`, key] : [key];
  return names.flatMap((name) => plurals.map((plural) => name + plural));
}
