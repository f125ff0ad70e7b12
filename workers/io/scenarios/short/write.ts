/** YAML as people lay it out. */
import { CST, Document, Lexer } from 'yaml';
import type { Json } from '../../../core/util/json.ts';

/** The library pads both kinds of brackets or none; people write `{ a: 1 }` and `[a, b]`. */
export function textOf(document: Document, lineWidth: number): string {
  const marks: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR];
  const tokens = [...new Lexer().lex(document.toString({ lineWidth }))].filter((token) => !marks.includes(token));
  const isPadding = (at: number): boolean =>
    tokens[at - 1] === '[' || (tokens[at + 1] === ']' && tokens[at - 1] !== '\n');
  return tokens.filter((token, at) => token !== ' ' || !isPadding(at)).join('');
}

export function writeOnOneLine(value: Json): string {
  return textOf(new Document(value, { flow: true, aliasDuplicateObjects: false }), 0).trimEnd();
}
