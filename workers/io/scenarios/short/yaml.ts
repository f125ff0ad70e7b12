/** The short form as text. JSON is YAML too. Loaded only when a text is read or written. */
import {
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseAllDocuments,
  parseDocument,
  visit,
  type Document,
  type Range,
} from 'yaml';
import type { PlacedProblem, Problem, ShortForm } from '../../../core/contract/types.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import type { Source } from '../../../core/model/scenario.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import { asWritten, withPlainLines } from '../../../core/util/text-lines.ts';
import { placesIn } from '../../text/decode.ts';
import { ShortError, type ShortProblemKey } from '../../text/short-error.ts';
import { InputError } from '../../text/input-error.ts';
import { expandAliases, findWrongAlias } from '../../text/yaml-aliases.ts';
import type { Catalog } from '../../../protocols/catalog.ts';
import { codeIn, registryFor } from '../needs.ts';
import { isOfPartsAlone } from '../unvalidated.ts';
import { isCodeFile } from './detect.ts';
import { SOURCE_LENGTH_MAX } from '../scenario-schema.ts';
import { expandShort, listAbsentProtocols, type Expanded } from './expand.ts';
import { ERRORS_MAX, ShortFormError, type Finding } from './reader.ts';
import { hintsFor } from './hints/document.ts';
import { withPlainPunctuation } from './punctuation.ts';
import { listEntries, type YamlEntry } from './entries.ts';
import { TextPatch } from './patch.ts';
import { writeYaml } from './write.ts';

type Located = { readonly error: InputError; readonly from: number; readonly to: number };

/** The errors of a text, sorted by position. */
class TextError extends ShortError {
  #placed: readonly PlacedProblem[];
  readonly #lines: readonly string[];

  constructor(text: string, errors: readonly Located[], several: ShortProblemKey = 'short.errors') {
    const placeOf = placesIn(text);
    const listed = errors.toSorted((a, b) => a.from - b.from).slice(0, ERRORS_MAX);
    const sentences = listed.map(
      ({ error, from }) => new ShortError('short.at', { ...placeOf(from), error: error.message }),
    );
    const [only] = errors.length === 1 ? sentences : [];
    const all = { count: errors.length, errors: sentences.map(({ message }) => message).join(' ') };
    super(only?.key ?? several, only?.args ?? all);
    // A script may read only the first line, so that line names an error too.
    const [first = '', ...others] = sentences.map(({ message }) => message);
    this.#lines = [only ? first : new ShortError(several, { ...all, errors: first }).message, ...others];
    this.#placed = listed.map(({ error: { key, args }, from, to }) => ({ key, args, from, to, ...placeOf(from) }));
  }

  /** Moves each error's range to the same line of a text that differs in its punctuation. */
  placedIn(text: string): this {
    const starts = [0, ...[...`${text}\n`.matchAll(/\n/g)].map(({ index }) => index + 1)];
    this.#placed = this.#placed.map((problem) => ({
      ...problem,
      from: starts[problem.line - 1]!,
      to: starts[problem.line]! - 1,
    }));
    return this;
  }

  override get lines(): readonly string[] {
    return this.#lines;
  }

  override get problem(): Problem {
    return { ...super.problem, placed: this.#placed };
  }
}

const pairOf = (node: unknown, key: string | number) =>
  isMap(node) ? node.items.find((pair) => isScalar(pair.key) && String(pair.key.value) === String(key)) : undefined;

/** The value at the path or, where that value is missing or spans lines, the last key on the way. */
function located(document: Document, text: string, { path, atKey, error }: Finding): Located {
  let node: unknown = document.contents;
  let key: unknown;
  let isFound = true;
  for (const step of path) {
    const pair = pairOf(node, step);
    const next = pair ? pair.value : isSeq(node) && typeof step === 'number' ? node.items[step] : undefined;
    isFound = pair !== undefined || next !== undefined;
    if (!isFound) break;
    [node, key] = [next, pair?.key];
  }
  const rangeOf = (of: unknown) => (isNode(of) ? of.range : undefined) ?? undefined;
  const [from = 0, to = 0] = rangeOf(node) ?? [];
  const isKey = atKey || !isFound || from === to || text.slice(from, to).includes('\n');
  const [start, end] = (isKey ? rangeOf(key) : undefined) ?? [from, to];
  return { error, from: start, to: Math.min(end, `${text}\n`.indexOf('\n', start)) };
}

/** The library compares each key with all before it, which takes minutes for a long mapping. */
function repeatedKeys(document: Document): readonly Range[] {
  const repeated: Range[] = [];
  visit(document, {
    Map(_key, { items }) {
      const seen = new Set<unknown>();
      for (const { key } of items) {
        if (!isScalar(key) || !key.range) continue;
        if (seen.has(key.value)) repeated.push(key.range);
        seen.add(key.value);
      }
    },
  });
  return repeated;
}

function checkAliases(documents: readonly Document[], text: string): void {
  const wrong = findWrongAlias(documents);
  if (wrong) throw new TextError(text, [wrong]);
}

const PARSING = { prettyErrors: false, merge: true, stringKeys: true, uniqueKeys: false, logLevel: 'error' } as const;

function checkLength(text: string): string {
  if (text.length > SOURCE_LENGTH_MAX) throw new ShortError('short.too-long', { maximum: SOURCE_LENGTH_MAX });
  return text;
}

/** @throws InputError with the line and column of every error */
export function parseYaml(text: string, { keepSourceTokens = false } = {}): { document: Document; value: Json } {
  const document = parseDocument(checkLength(text), { ...PARSING, keepSourceTokens });
  checkAliases([document], text);
  return { document, value: readDocument(document, text) };
}

/** The documents between the lines `---`. Of repeated keys, as Helm prints them, the last counts. @throws InputError */
export function parseYamlDocuments(written: string): readonly Json[] {
  const text = withPlainSpaces(written);
  const documents = parseAllDocuments(checkLength(text), PARSING);
  checkAliases(documents, text);
  return documents.map((document) => readDocument(document, text, []));
}

function readDocument(document: Document, text: string, repeated = repeatedKeys(document)): Json {
  const syntax = (message: string, from: number, to: number): Located => ({
    // After a colon the library quotes the text, which may be a password that begins with `*`, `!` or `>`.
    error: new ShortError('short.syntax', { message: message.replace(/(?<=\S): .*/s, '') }),
    from,
    to,
  });
  const errors = [...document.errors, ...document.warnings].map(({ code, message, pos: [from, to] }) =>
    code === 'MULTIPLE_DOCS' ? { error: new ShortError('short.documents'), from, to } : syntax(message, from, to),
  );
  for (const [from, to] of repeated) errors.push(syntax('Map keys must be unique', from, to));
  if (errors.length > 0) throw new TextError(text, errors);
  try {
    return expandAliases(document).toJS();
  } catch (error) {
    // An alias without an anchor, or a merge key without a mapping.
    if (!(error instanceof Error)) throw error;
    const alias = `*${error.message.split(': ')[1] ?? ''}`;
    throw new TextError(text, [syntax(error.message, Math.max(0, text.indexOf(alias)), 0)]);
  }
}

/** Text copied from a web page has no-break spaces in its indentation and after its colons. */
export function withPlainSpaces(text: string): string {
  return withPlainLines(text).replace(/(^|:)[ \u00a0]+/gm, (spaces) => spaces.replaceAll('\u00a0', ' '));
}

/** The text that is parsed: the same lines, with plain spaces and line endings, and composed accents. */
export const normalised = (written: string): string => withPlainSpaces(written).normalize('NFC');

/**
 * Reads a text with `read`, and only if that fails, again with plain punctuation: a valid name may have any sign.
 * @param read gets the text to parse, and the text to keep as the source
 * @throws InputError
 */
function readWithPunctuationFallback<Result>(written: string, read: (text: string, kept: string) => Result): Result {
  const text = normalised(checkLength(written));
  try {
    return read(text, written);
  } catch (error) {
    const plain = withPlainPunctuation(text);
    if (!(error instanceof InputError) || plain === text) throw error;
    try {
      return read(plain, asWritten(plain, written, text));
    } catch (second) {
      throw second instanceof TextError ? second.placedIn(text) : second;
    }
  }
}

/** @throws InputError with the line and column of every error */
export function readShort(written: string, registry: Registry, code?: string): Expanded {
  return readWithPunctuationFallback(written, (text, kept) => {
    const { document, value } = parseYaml(text);
    if (value === null) throw new ShortError('file.empty');
    try {
      return expandShort(code !== undefined && isObject(value) ? { ...value, code } : value, registry, kept);
    } catch (error) {
      if (!(error instanceof ShortFormError)) throw error;
      const hints = ['short.many-errors', 'value.json'].includes(error.key) ? [] : hintsFor(value, registry);
      const errors = (hints.length > 0 ? hints : error.findings).map((finding) => located(document, text, finding));
      throw new TextError(text, errors, hints.length > 0 ? 'short.errors' : error.key);
    }
  });
}

/**
 * Expands a system with only the protocols that its parts run: a tenth of the code of all.
 * @returns null for one with an error, which may list any protocol
 */
async function readSystem(value: Json, text: string, catalog: Catalog, names = ['service']): Promise<Expanded | null> {
  const [registry] = await Promise.all([catalog.protocols(names), catalog.loadShortForm?.()]);
  try {
    return expandShort(value, registry, text);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const absent = error instanceof ShortFormError ? listAbsentProtocols(error) : [];
    return absent.some((name) => !names.includes(name))
      ? readSystem(value, text, catalog, [...names, ...absent])
      : null;
  }
}

/**
 * `readShort`, which loads the protocols, and the algorithm under `code`.
 * @param readBeside reads a source file that `code` names; the scenario then holds the source
 */
export async function loadShort(
  text: string,
  catalog: Catalog,
  readBeside?: (name: string) => Promise<string>,
): Promise<Expanded> {
  const [value, parsed] = readWithPunctuationFallback(text, (plain, kept) => [parseYaml(plain).value, kept] as const);
  const written = codeIn(value);
  if (written === undefined) {
    return (
      (isOfPartsAlone(value) && (await readSystem(value, parsed, catalog))) || readShort(text, await catalog.registry())
    );
  }
  if (isCodeFile(written) && !readBeside) throw new ShortError('code.beside', { file: written });
  const code = isCodeFile(written) ? await readBeside!(written) : written;
  return readShort(text, await registryFor({ ...objectIn(value), code }, catalog), code);
}

function listParts(text: string): readonly YamlEntry[] {
  const parts = parseYaml(text, { keepSourceTokens: true }).document.get('parts', true);
  return isMap(parts) ? listEntries(parts, text) : [];
}

/** The offsets at which each part begins and ends. */
export function partRanges(text: string): ShortForm['ranges'] {
  return Object.fromEntries(listParts(`${normalised(text)}\n`).map(({ name, start, end }) => [name, [start, end]]));
}

/**
 * The text, edited as little as possible to hold the value `after`. Null if that fails, as for a broken text.
 * @returns null for a broken text, which a link may hold
 */
function patched(written: string, after: Json): string | null {
  const plain = normalised(written);
  const text = plain.endsWith('\n') ? plain : `${plain}\n`;
  try {
    const { document, value } = parseYaml(text, { keepSourceTokens: true });
    if (isSameJson(value, after)) return written;
    const lines = new TextPatch(text, document).apply(value, after);
    const edited = text === plain ? lines : lines.slice(0, -1);
    return isSameJson(parseYaml(edited).value, after) ? asWritten(edited, written, plain) : null;
  } catch {
    return null;
  }
}

/** Whether a source is written without losing the comments and the layout of its text. */
export function keepsText({ document, text }: Source): boolean {
  return text === undefined || patched(text, document) !== null;
}

/** The text of a source: its original text, patched with the changes since. */
export function writeShort({ document, text }: Source): string {
  return (text === undefined ? null : patched(text, document)) ?? writeYaml(document);
}

/** Adds the lines that parts had in an earlier text, each before the part that followed it. */
function withLinesOfParts(written: string, earlier: string, parts: JsonObject): string {
  const plain = normalised(written);
  let text = `${plain}\n`;
  const present = listParts(text);
  let offset = present.at(-1)?.lineEnd ?? 0;
  let nextStart = 0;
  for (const { name, commentStart, lineEnd } of listParts(earlier).toReversed()) {
    const gap = earlier.slice(lineEnd, nextStart);
    if (text.endsWith(`\n${gap}`, offset)) offset -= gap.length;
    nextStart = commentStart;
    const kept = present.find((part) => part.name === name);
    if (kept) offset = Math.min(offset, kept.commentStart);
    else if (name in parts) text = text.slice(0, offset) + earlier.slice(commentStart, lineEnd) + text.slice(offset);
  }
  return asWritten(text.slice(0, -1), written, plain);
}

/** Gives pasted parts the lines that they had before they were cut. The order of the parts is that of the text. */
export function restoreCut({ document, text }: Required<Source>, beforeCut: string): Source {
  const valueOf = (written: string): JsonObject => objectIn(parseYaml(normalised(written)).value);
  const hasSameLayout = patched(beforeCut, valueOf(text)) === text;
  const parts = objectIn(document['parts']);
  const layout = hasSameLayout ? beforeCut : withLinesOfParts(text, `${normalised(beforeCut)}\n`, parts);
  const restored = patched(layout, document);
  return restored === null ? { document, text } : { document: valueOf(restored), text: restored };
}
