/** YAML as people lay it out. */
import {
  CST,
  Document,
  isCollection,
  isPair,
  isScalar,
  isSeq,
  Lexer,
  visit,
  type Scalar,
  type ToStringOptions,
} from 'yaml';
import type { Json } from '../../../core/util/json.ts';
import type { Path } from './reader.ts';

const LINE_LENGTH = 120;

/** Prints a document with `{ a: 1 }` but `[a, b]`, as people write. The library pads both kinds of brackets or none. */
function textOf(document: Document, options: ToStringOptions): string {
  const marks: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR];
  const tokens = [...new Lexer().lex(document.toString(options))].filter((token) => !marks.includes(token));
  const isPadding = (at: number): boolean =>
    tokens[at - 1] === '[' || (tokens[at + 1] === ']' && tokens[at - 1] !== '\n');
  return tokens.filter((token, at) => token !== ' ' || !isPadding(at)).join('');
}

export function writeOnOneLine(value: Json, options?: ToStringOptions): string {
  return textOf(new Document(value, { flow: true, aliasDuplicateObjects: false }), {
    lineWidth: 0,
    ...options,
  }).trimEnd();
}

/** On one line, and quoted as it must be between brackets. */
export function writeInFlow(value: Json, defaultStringType: Scalar.Type = 'PLAIN'): string {
  const written = writeOnOneLine([value], { defaultStringType }).slice(1, -1);
  return written.includes('\n') ? JSON.stringify(value) : written;
}

const keyOf = (ancestors: readonly unknown[]): unknown =>
  ancestors.filter(isPair).map(({ key }) => isScalar(key) && key.value)[0];

/** A collection at a path, as a block. A value in it takes one line if it fits, but each part and event has its own. */
export function writeYaml(value: Json, path: Path = [], options: ToStringOptions = { lineWidth: LINE_LENGTH }): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    Collection(_key, collection, ancestors) {
      const depth = path.length + ancestors.filter(isCollection).length;
      const isFlat = collection.items.every((item) => isScalar(item) || (isPair(item) && isScalar(item.value)));
      const fits = JSON.stringify(collection).length < LINE_LENGTH - 4 * depth;
      const isListing =
        collection.items.length > 0 && depth === 1 && ['parts', 'events'].includes(String(path[0] ?? keyOf(ancestors)));
      collection.flow =
        depth > path.length && !isListing && (isFlat ? fits || depth > 1 || isSeq(collection) : depth > 1 && fits);
    },
  });
  return textOf(document, options);
}
