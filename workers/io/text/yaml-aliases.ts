/** The aliases of YAML. The library limits how often an anchor is used, which refuses real files; here their size counts. */
import { isAlias, visit, type Alias, type Document, type Node } from 'yaml';
import { ShortError } from './short-error.ts';

/** The characters that the aliases of one file may stand for. */
const EXPANSION_MAX = 4_000_000;

/** The value of each alias that has an anchor, in the order of the text. */
function resolveAliases(document: Document): ReadonlyMap<Alias, Node> {
  const anchored = new Map<string, Node>();
  const targets = new Map<Alias, Node>();
  visit(document, {
    Node(_key, node) {
      if (node.anchor) anchored.set(node.anchor, node);
      const target = isAlias(node) && anchored.get(node.source);
      if (target) targets.set(node, target);
    },
  });
  return targets;
}

/** The first alias that stands inside its own value, or makes the file too large. Nothing is expanded to find it. */
export function findWrongAlias(documents: readonly Document[]): { error: ShortError; from: number; to: number } | null {
  const lengths = new Map<Alias, number>();
  let total = 0;
  for (const [alias, target] of documents.flatMap((document) => [...resolveAliases(document)])) {
    const [from = 0, to = 0] = alias.range ?? [];
    const [start = 0, end = 0] = target.range ?? [];
    if (from < end) return { error: new ShortError('short.circular'), from, to };
    let length = end - start;
    visit(target, { Alias: (_key, inner) => void (length += lengths.get(inner) ?? 0) });
    lengths.set(alias, length);
    total += length;
    if (total > EXPANSION_MAX) {
      return { error: new ShortError('short.expansion', { maximum: EXPANSION_MAX }), from, to };
    }
  }
  return null;
}

/**
 * Puts each value in the place of its alias, since the library searches all earlier aliases to resolve one.
 * @param document has passed `findWrongAlias`
 */
export function expandAliases(document: Document): Document {
  if (resolveAliases(document).size === 0) return document;
  const copy = document.clone();
  const targets = resolveAliases(copy);
  visit(copy, { Alias: (_key, alias) => targets.get(alias) });
  return copy;
}
