import type { Json, JsonWith } from '../../core/util/json.ts';
import { placeAt } from './decode.ts';
import { fileError, type FileProblemKey } from './file-error.ts';
import { type InputError, shown } from './input-error.ts';

/** Deeper than anything we read; enough to keep every recursive reader from running out of stack. */
export const DEPTH_MAX = 200;

/** The next expected token: in `key-or-end` and `value-or-end` the bracket just opened may also close. */
type Expected =
  | 'value'
  | 'value-or-end'
  | 'key'
  | 'key-or-end'
  | 'colon'
  | 'comma-or-brace'
  | 'comma-or-bracket'
  | 'end';

/** For each state, the valid tokens (`"` a string, `0` a number or a word), and the error for any other. */
const grammar: { readonly [expected in Expected]: { readonly tokens: string; readonly problem: FileProblemKey } } = {
  value: { tokens: '{["0', problem: 'json.expected-value' },
  'value-or-end': { tokens: '{["0]', problem: 'json.expected-value' },
  key: { tokens: '"', problem: 'json.expected-key' },
  'key-or-end': { tokens: '"}', problem: 'json.expected-key' },
  colon: { tokens: ':', problem: 'json.expected-colon' },
  'comma-or-brace': { tokens: ',}', problem: 'json.expected-comma-or-brace' },
  'comma-or-bracket': { tokens: ',]', problem: 'json.expected-comma-or-bracket' },
  end: { tokens: '', problem: 'json.expected-end' },
};

const space = /[ \t\r\n]*/y;
const plainCharacters = /[ !#-[\]-\uffff]*/y;
const escape = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;
const word = /(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null|NaN|-?Infinity)(?![\w.])/y;

/** Where a match that begins at `offset` ends; `offset` itself where there is none. */
function endOf(pattern: RegExp, text: string, offset: number): number {
  pattern.lastIndex = offset;
  return pattern.test(text) ? pattern.lastIndex : offset;
}

function errorAt(text: string, offset: number, problem: FileProblemKey): InputError {
  const place = placeAt(text, offset);
  if (offset >= text.length) return fileError('json.ends-early', place);
  return fileError(problem, {
    ...place,
    found: shown(/^(?:\S{1,20}|\s)/.exec(text.slice(offset, offset + 20))?.[0]),
  });
}

/**
 * The end of the string whose opening quotation mark is at `start`.
 * @throws InputError at the first invalid character
 */
function textEnd(text: string, start: number): number {
  let offset = start + 1;
  for (;;) {
    const next = endOf(escape, text, endOf(plainCharacters, text, offset));
    if (text[next] === '"') return next + 1;
    if (next === offset) throw errorAt(text, offset, 'json.in-text');
    offset = next;
  }
}

/** Literals that are not JSON, but that Python and others write. */
const unbounded: { readonly [word: string]: number } = { NaN: Number.NaN, Infinity, '-Infinity': -Infinity };

/** An open bracket, with the items read so far. */
type Open<Long> = { readonly isObject: boolean; readonly names: string[]; readonly items: JsonWith<Long>[] };

/**
 * Parses token by token: slower than the engine, but it supports long numbers and `NaN`, and locates errors, which
 * every engine reports differently.
 */
class TokenReader<Long> {
  readonly #text: string;
  readonly #long: (digits: string) => Long;
  readonly #open: Open<Long>[] = [];
  #expected: Expected = 'value';
  #value: JsonWith<Long> = null;

  constructor(text: string, long: (digits: string) => Long) {
    this.#text = text;
    this.#long = long;
  }

  /** @throws InputError at the first unexpected token */
  read(): JsonWith<Long> {
    const text = this.#text;
    for (
      let offset = endOf(space, text, 0);
      this.#expected !== 'end' || offset < text.length;
      offset = endOf(space, text, offset)
    ) {
      const character = text[offset] ?? ' ';
      const kind = '{}[]:,"'.includes(character) ? character : '0';
      const end = kind === '0' ? endOf(word, text, offset) : offset + 1;
      const { tokens, problem } = grammar[this.#expected];
      if (end === offset || !tokens.includes(kind)) throw errorAt(text, offset, problem);
      const start = offset;
      offset = kind === '"' ? textEnd(text, start) : end;
      if (kind === '"' || kind === '0') this.#take(text.slice(start, offset));
      else this.#punctuate(kind);
    }
    return this.#value;
  }

  #punctuate(kind: string): void {
    if (kind === '{' || kind === '[') {
      this.#open.push({ isObject: kind === '{', names: [], items: [] });
      this.#expected = kind === '{' ? 'key-or-end' : 'value-or-end';
    } else if (kind === ':') this.#expected = 'value';
    else if (kind === ',') this.#expected = this.#open.at(-1)?.isObject ? 'key' : 'value';
    else {
      const { isObject, names, items } = this.#open.pop()!;
      // Not by assignment: `__proto__` is a name like any other.
      this.#add(isObject ? Object.fromEntries(names.map((name, at) => [name, items[at]!])) : items);
    }
  }

  /** Takes a string, a number or a literal, as a key or a value. */
  #take(written: string): void {
    const value = unbounded[written] ?? (JSON.parse(written) as string | number | boolean | null);
    if (typeof value === 'string' && this.#expected.startsWith('key')) {
      this.#open.at(-1)!.names.push(value);
      this.#expected = 'colon';
      return;
    }
    // A number that JavaScript itself has written is read back as the same number.
    this.#add(
      typeof value === 'number' && /^-?\d{16,}$/.test(written) && String(value) !== written
        ? this.#long(written)
        : value,
    );
  }

  #add(value: JsonWith<Long>): void {
    const around = this.#open.at(-1);
    around?.items.push(value);
    this.#value = value;
    this.#expected = !around ? 'end' : around.isObject ? 'comma-or-brace' : 'comma-or-bracket';
  }
}

/** @throws InputError where brackets are nested so deep that reading them would run out of stack */
function assertShallow(text: string): void {
  let depth = 0;
  let inString = false;
  for (let at = 0; at < text.length; at++) {
    const character = text.charCodeAt(at);
    if (inString) {
      if (character === 0x5c) at += 1;
      else if (character === 0x22) inString = false;
    } else if (character === 0x22) inString = true;
    else if (character === 0x7b || character === 0x5b) {
      depth += 1;
      if (depth > DEPTH_MAX) throw fileError('json.too-deep', { maximum: DEPTH_MAX, ...placeAt(text, at) });
    } else if (character === 0x7d || character === 0x5d) depth -= 1;
  }
}

/**
 * Reads JSON (RFC 8259), and `NaN` and `Infinity` as numbers, as Python writes them: callers that need a finite number
 * reject these.
 * @param long converts integers that a `number` cannot hold exactly; without it they are rounded
 * @throws InputError with line and column where the text is no JSON
 */
export function parseJson(text: string): Json;
export function parseJson<Long>(text: string, long: (digits: string) => Long): JsonWith<Long>;
export function parseJson<Long>(text: string, long?: (digits: string) => Long): JsonWith<Long | number> {
  assertShallow(text);
  if (long && /(?<![\d.])\d{16}/.test(text)) return new TokenReader(text, long).read();
  return parseShallowJson(text);
}

/** `parseJson` for a text whose depth has been checked. */
export function parseShallowJson(text: string): Json {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return new TokenReader(text, Number).read();
  }
}
