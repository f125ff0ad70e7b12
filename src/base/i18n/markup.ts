/**
 * Templates: text with named slots `{slot}` and four semantic marks, which never specify a style: `<n>` a node, `<h>`
 * the user's intervention, `<v>` a variable, `<b>` an important number. `{slot:byte|bytes}` chooses the singular or
 * plural by the slot's value. A template is parsed before its slots are filled, so that no value can ever become
 * markup.
 */
export type Mark = 'n' | 'h' | 'v' | 'b';

export type TemplatePiece =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'slot'; readonly slot: string }
  | { readonly kind: 'plural'; readonly slot: string; readonly one: string; readonly other: string }
  | { readonly kind: 'mark'; readonly mark: Mark; readonly pieces: readonly TemplatePiece[] };

const token = /<(\/?)([nhvb])>|\{(\w+)(?::([\w ]+)\|([\w ]+))?\}/g;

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

function parse(template: string): readonly TemplatePiece[] {
  type Open = { readonly mark: Mark | null; readonly pieces: TemplatePiece[] };
  const root: Open = { mark: null, pieces: [] };
  const open: Open[] = [root];
  let end = 0;
  const top = (): Open => open.at(-1) ?? root;
  for (const match of template.matchAll(token)) {
    if (match.index > end) top().pieces.push({ kind: 'text', text: template.slice(end, match.index) });
    end = match.index + match[0].length;
    const [, closing, tag, slot, one, other] = match;
    if (slot !== undefined) {
      top().pieces.push(one && other ? { kind: 'plural', slot, one, other } : { kind: 'slot', slot });
    } else if (closing === '') open.push({ mark: tag as Mark, pieces: [] });
    else close(tag as Mark);
  }
  if (end < template.length) top().pieces.push({ kind: 'text', text: template.slice(end) });
  if (open.length > 1) throw new Error(`Unclosed <${top().mark}> in "${template}"`);
  return root.pieces;

  function close(mark: Mark): void {
    const closed = open.pop();
    if (!closed || closed.mark !== mark) throw new Error(`Unexpected </${mark}> in "${template}"`);
    top().pieces.push({ kind: 'mark', mark, pieces: closed.pieces });
  }
}

/** Names of all slots, in order of appearance, each once. */
export function slotsOf(template: string): readonly string[] {
  const slots = new Set<string>();
  const collect = (pieces: readonly TemplatePiece[]): void => {
    for (const piece of pieces) {
      if (piece.kind === 'mark') collect(piece.pieces);
      else if (piece.kind !== 'text') slots.add(piece.slot);
    }
  };
  collect(parseTemplate(template));
  return [...slots];
}
