/** Writes a changed value into its YAML or JSON text. The library would print the whole text anew. */
import { isAlias, isMap, isNode, isScalar, isSeq, type Document } from 'yaml';
import { canonicalText, isSameJson } from '../../../core/util/canonical.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { matchItems } from '../../../core/util/text-lines.ts';
import { endOf, endOfToken, listEntries, startOf, type YamlEntry } from './entries.ts';
import { isList, type Path } from './reader.ts';
import { writeInFlow, writeYaml } from './write.ts';

/** An entry after the change. `old` is the entry in the text that it updates, and `moved` one whose lines it takes. */
type Wanted = {
  readonly name: string | number;
  readonly value: Json;
  readonly before?: Json | undefined;
  readonly old?: YamlEntry | undefined;
  readonly moved?: YamlEntry | undefined;
};

export class TextPatch {
  readonly #splices: { readonly from: number; readonly to: number; readonly insert: string }[] = [];
  /** The values that the anchors so far have in the changed text. An alias stays if its anchor has the wanted value. */
  readonly #anchors = new Map<string, Json>();
  readonly #text: string;
  readonly #document: Document;
  readonly #isJson: boolean;
  readonly #indent: string;

  constructor(text: string, document: Document) {
    this.#text = text;
    this.#document = document;
    this.#isJson = /^\s*\{\s*"/.test(text);
    this.#indent = /^[ \t]+(?=[^\s#])/m.exec(text)?.[0] ?? '  ';
  }

  apply(before: Json, after: Json): string {
    this.#changeInside(this.#document.contents, before, after, []);
    let written = '';
    let copiedUpTo = 0;
    for (const { from, to, insert } of this.#splices.toSorted((a, b) => a.from - b.from)) {
      written += this.#text.slice(copiedUpTo, from) + insert;
      copiedUpTo = Math.max(copiedUpTo, to);
    }
    return written + this.#text.slice(copiedUpTo);
  }

  #splice(from: number, to: number, insert = ''): void {
    this.#splices.push({ from, to, insert });
  }

  #changeEntry(old: YamlEntry, { name, before, value }: Wanted, path: Path): void {
    const { key, node } = old;
    if (key && name !== old.name) this.#splice(startOf(key), endOf(key, this.#text), this.#inline(name, key));
    const present = isAlias(node) ? this.#anchors.get(node.source) : before;
    if (areSameKindAndNonEmpty(node, value)) this.#changeInside(node, before, value, path);
    else if (present === undefined || !isSameJson(present, value)) this.#replace(old, value, path);
    if (isNode(node) && node.anchor) this.#anchors.set(node.anchor, value);
  }

  #changeInside(node: unknown, before: Json | undefined, after: Json, path: Path): void {
    if (!isMap(node) && !isSeq(node)) return;
    const entries = listEntries(node, this.#text);
    const wanted = isList(after)
      ? this.#pairListEntries(entries, isList(before) ? before : [], after)
      : this.#pairMapEntries(entries, objectIn(before), objectIn(after));
    // The pair in `[call: db]` is a mapping without braces.
    const needsBraces = !node.srcToken && wanted.length > 1;
    if (needsBraces) this.#splice(startOf(node), startOf(node), '{ ');
    this.#writeEntries(entries, wanted, path);
    this.#removeUnwanted(entries, wanted, path);
    if (needsBraces) this.#splice(endOf(node, this.#text), endOf(node, this.#text), ' }');
  }

  #pairListEntries(entries: readonly YamlEntry[], before: readonly Json[], after: readonly Json[]): Wanted[] {
    const texts = before.map(canonicalText);
    const matches = matchItems(texts, after.map(canonicalText));
    const kept = new Set(matches);
    // An anchor must stay before its aliases.
    const canMove = ({ inFlow, ownsLines, start, end }: YamlEntry): boolean =>
      !inFlow && ownsLines && !/[\s[,][&*]\S/.test(this.#text.slice(start, end));
    const movable = new Map(entries.flatMap((old, at) => (!kept.has(at) && canMove(old) ? [[texts[at], old]] : [])));
    return after.map((value, name) => {
      const at = matches[name] ?? -1;
      return { name, value, before: before[at], old: entries[at], moved: movable.get(canonicalText(value)) };
    });
  }

  /** A new key with the value of a removed key is that key, renamed. Other new keys go to the end. */
  #pairMapEntries(entries: readonly YamlEntry[], before: JsonObject, after: JsonObject): Wanted[] {
    const missing = new Map(Object.entries(after));
    const added = [...missing.keys()].filter((name) => !Object.hasOwn(before, name));
    let inherited: JsonObject = {};
    const kept = entries.flatMap((old): Wanted[] => {
      if (old.name === '<<') {
        const value = this.#merged(old.node);
        const sources = [value].flat();
        const keepsMerge = sources.every((each) => isObject(each) && Object.keys(each).every((name) => name in after));
        if (keepsMerge) inherited = Object.assign({}, ...sources.toReversed(), inherited);
        return keepsMerge ? [{ name: old.name, value, before: value, old }] : [];
      }
      const isRenamed = (name: string): boolean => missing.has(name) && isSameJson(after[name], before[old.name]);
      const name = Object.hasOwn(after, old.name) ? String(old.name) : added.find(isRenamed);
      if (name === undefined) return [];
      missing.delete(name);
      return [{ name, value: after[name] ?? null, before: before[old.name], old }];
    });
    const own = [...missing].filter(([name, value]) => !(name in inherited && isSameJson(inherited[name], value)));
    return [...kept, ...own.map(([name, value]) => ({ name, value }))];
  }

  /** The value of a merge key in the changed text. */
  #merged(node: unknown): Json {
    if (isAlias(node)) return this.#anchors.get(node.source) ?? null;
    if (isSeq(node)) return node.items.map((item) => this.#merged(item));
    // `parseYaml` has limited the size of the aliases.
    return isMap(node) ? node.toJS(this.#document, { maxAliasCount: -1 }) : null;
  }

  /** Updates the entries that stay, and inserts each new one after its predecessor, or else before the first entry. */
  #writeEntries(entries: readonly YamlEntry[], wanted: readonly Wanted[], path: Path): void {
    const [first] = entries;
    if (!first) return;
    const hasTrailingComma = entries.every(({ end, valueEnd }) => end > valueEnd);
    let previous: YamlEntry | undefined;
    for (const [at, entry] of wanted.entries()) {
      const { old, moved } = entry;
      const next = wanted[at + 1];
      const comma = first.inFlow && (next || hasTrailingComma) ? ',' : '';
      if (old) {
        this.#changeEntry(old, entry, [...path, entry.name]);
        this.#splice(Math.max(old.valueEnd, old.end - 1), old.end, comma);
        previous = old;
        continue;
      }
      const beside = previous ?? first;
      const written = this.#writeEntry(entry, beside, path) + comma;
      if (beside.ownsLines || (previous && !previous.inFlow)) {
        const offset = previous?.lineEnd ?? first.commentStart;
        const lines = moved ? this.#text.slice(moved.commentStart, moved.lineEnd) : `${beside.indent}${written}\n`;
        this.#splice(offset, offset, lines);
      } else if (previous) {
        this.#splice(previous.end, previous.end, ` ${written}`);
      } else {
        const isFollowed = next && (first.inFlow || (next.old ?? first) === first);
        const gap = first.inFlow ? ' ' : `\n${first.indent}`;
        this.#splice(first.start, first.start, isFollowed ? written + gap : written);
      }
    }
  }

  /** Deletes the other entries. Comments above them go too for a part or a moved entry; others may be general. */
  #removeUnwanted(entries: readonly YamlEntry[], wanted: readonly Wanted[], path: Path): void {
    const kept = new Set(wanted.map(({ old }) => old));
    const moved = new Set(wanted.map((entry) => entry.old ?? entry.moved));
    let followsKept = false;
    for (const entry of entries) {
      const { start, end, lineEnd } = entry;
      const takesComments = path.join() === 'parts' || moved.has(entry);
      if (kept.has(entry)) followsKept = true;
      else if (entry.ownsLines) this.#splice(takesComments ? entry.commentStart : entry.lineStart, lineEnd);
      else if (followsKept && !entry.beginsLine) this.#splice(this.#text.slice(0, start).trimEnd().length, end);
      else this.#splice(start, end + (/^ +(?=[^\s#\]}])/.exec(this.#text.slice(end, lineEnd))?.[0].length ?? 0));
    }
  }

  /** Writes a new value over an entry's old one. The anchor, and the comment on the key's line, stay. */
  #replace({ key, node, props, inFlow, valueEnd, lineEnd, indent }: YamlEntry, value: Json, path: Path): void {
    const isBlockText = isScalar(node) && node.srcToken?.type === 'block-scalar';
    const mayBeBlock = key && !inFlow && (typeof value === 'object' || isBlockText);
    const name = String(path.at(-1));
    const written = mayBeBlock
      ? this.#block({ [name]: value }, path.slice(0, -1), isBlockText).replace(/^(".*?"|.*?):( |$)/m, '')
      : this.#inline(value, node);
    const [head = '', ...lines] = written.split('\n');
    const isBlock = (isMap(node) || isSeq(node)) && !node.flow;
    const propsEnd = props.map(endOfToken).at(-1) ?? valueEnd;
    for (const prop of props) if (prop.type === 'tag') this.#splice(prop.offset, endOfToken(prop));
    if (!node) this.#splice(valueEnd, valueEnd, `: ${head}`);
    else if (head && !isBlock && startOf(node) < valueEnd) this.#splice(startOf(node), valueEnd, head);
    else this.#splice(propsEnd, isBlock ? propsEnd : valueEnd, head && ` ${head}`);
    if (isBlock) this.#removeUnwanted(listEntries(node, this.#text), [], path);
    this.#splice(lineEnd, lineEnd, lines.map((line) => `${line && indent}${line}\n`).join(''));
  }

  #writeEntry({ name, value }: Wanted, { key, inFlow, ownsLines, indent }: YamlEntry, path: Path): string {
    const indented = (text: string): string => text.replace(/\n(?=.)/g, `\n${indent}`);
    if (!inFlow) return indented(this.#block(key ? { [name]: value } : [value], path));
    const written = this.#isJson && ownsLines ? JSON.stringify(value, null, this.#indent) : this.#inline(value);
    return indented(key ? `${this.#inline(name)}: ${written}` : written);
  }

  /** Writes in block style. Only `blockQuote` allows a `|` string: a new one would swallow the comments below. */
  #block(collection: Json, path: Path, blockQuote = false): string {
    return writeYaml(collection, path, { lineWidth: 0, indent: this.#indent.length, blockQuote }).slice(0, -1);
  }

  /** Writes a value on one line. A string gets the quotes of the one that it replaces. */
  #inline(value: Json, replaced?: unknown): string {
    const quotes = isScalar(replaced) && typeof value === 'string' ? replaced.type : undefined;
    return this.#isJson ? JSON.stringify(value) : writeInFlow(value, quotes);
  }
}

/** Whether both are mappings or both lists, and neither is empty. */
function areSameKindAndNonEmpty(node: unknown, value: Json): boolean {
  if (isSeq(node)) return node.items.length > 0 && isList(value) && value.length > 0;
  return isMap(node) && node.items.length > 0 && Object.keys(objectIn(value)).length > 0;
}
