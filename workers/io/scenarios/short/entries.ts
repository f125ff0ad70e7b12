/** Where the entries of a mapping or a list stand in a YAML text, which ends with a newline. */
import { isCollection, isNode, isPair, isScalar, type CST, type YAMLMap, type YAMLSeq } from 'yaml';

export type YamlEntry = ReturnType<typeof listEntries>[number];

export const endOfToken = ({ offset, source }: CST.SourceToken): number => offset + source.length;
export const startOf = (node: unknown): number => (isNode(node) ? (node.range?.[0] ?? 0) : 0);

/** The offset after a node's last character. The library's range of a block includes the comments after it. */
export function endOf(node: unknown, text: string): number {
  if (isPair(node)) return endOf(node.value ?? node.key, text);
  if (isCollection(node) && !node.flow) return endOf(node.items.at(-1), text);
  // The empty lines at the end of a `|+` block are part of its value.
  const keepsLines = isScalar(node) && /^[|>]\d?\+/.test(text.slice(startOf(node), startOf(node) + 3));
  if (keepsLines) return node.range![1] - 1;
  return text.slice(0, isNode(node) ? node.range?.[1] : 0).trimEnd().length;
}

const startOfLine = (text: string, offset: number): number => text.slice(0, offset).lastIndexOf('\n') + 1;
const isContent = ({ type }: CST.SourceToken): boolean => !['space', 'newline', 'comment', 'comma'].includes(type);

function startOfComments(text: string, lineStart: number, indent: string): number {
  let start = lineStart;
  while (start > 0 && text.startsWith(`${indent}#`, startOfLine(text, start - 1))) start = startOfLine(text, start - 1);
  return start;
}

/** The offsets and layout of each entry of a mapping or list, which must have been parsed with `keepSourceTokens`. */
export function listEntries({ items, srcToken, flow = false }: YAMLMap | YAMLSeq, text: string) {
  const tokens: readonly CST.CollectionItem[] = srcToken && 'items' in srcToken ? srcToken.items : [];
  return items.map((item, at) => {
    const key = isPair(item) && isScalar(item.key) ? item.key : undefined;
    const start = tokens[at]?.start.find(isContent)?.offset ?? startOf(key ?? item);
    const valueEnd = endOf(item, text);
    const comma = tokens[at + 1]?.start.find(({ type }) => type === 'comma');
    const end = comma ? endOfToken(comma) : valueEnd;
    const lineStart = startOfLine(text, start);
    const lineEnd = text.indexOf('\n', end) + 1;
    const beginsLine = !/\S/.test(text.slice(lineStart, start));
    const indent = beginsLine ? text.slice(lineStart, start) : ' '.repeat(start - lineStart);
    return {
      key,
      name: key?.source ?? at,
      node: isPair(item) ? item.value : item,
      /** The colon or dash, anchor and tag before the value. */
      props: (key ? tokens[at]?.sep : tokens[at]?.start)?.filter(isContent) ?? [],
      inFlow: flow,
      start,
      valueEnd,
      /** After the comma, if there is one. */
      end,
      indent,
      lineStart,
      lineEnd,
      commentStart: beginsLine ? startOfComments(text, lineStart, indent) : start,
      beginsLine,
      ownsLines: beginsLine && /^\s*(#|$)/.test(text.slice(end, lineEnd)),
    };
  });
}
