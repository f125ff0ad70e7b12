/** Display filters in the syntax of Wireshark: `raft.term > 3 && ip.dst == 10.0.0.5`. */
import type { NoteArgs } from './event.ts';
import { isObject, type Json } from '../util/json.ts';
import { compilePattern, type Pattern, type Refusal } from '../util/pattern.ts';
import { shown } from '../util/shown.ts';

/** A syntax error in a display filter. `key` is the translation key of the error message. */
export class FilterError extends Error {
  readonly key: 'filter.expected' | 'filter.unfinished' | 'filter.too-long' | `filter.pattern.${Refusal}`;
  readonly args: NoteArgs;

  constructor(key: FilterError['key'], args: NoteArgs) {
    super(`${key} ${JSON.stringify(args)}`);
    this.key = key;
    this.args = args;
  }
}

/** Returns a packet's values for a field name; an empty list if the packet has no such field. */
export type Lookup = (name: string) => readonly Json[];

/**
 * The packet fields that a breakpoint's filter can test, besides the message's own: those known at the time of sending.
 */
export const knownWhenSent = [
  'frame.interface_name',
  'frame.len',
  'frame.time',
  'frame.time_relative',
  'ip.addr',
  'ip.dst',
  'ip.src',
] as const;

/** A parsed display filter. */
export interface Filter {
  readonly text: string;
  /** The field names that the filter uses. */
  readonly names: readonly string[];
  matches(packet: Lookup): boolean;
}

/**
 * Limits on a filter: its length in characters, and (`STATES_MAX`) the total automaton states of its regular
 * expressions. Together they bound the nesting depth and the time spent on each packet.
 */
export const FILTER_LENGTH_MAX = 1_000;
const STATES_MAX = 256;

type Token = { readonly kind: 'word' | 'text' | 'sign' | 'end'; readonly text: string; readonly at: number };

/** Matches one token: a quoted string, a word (also a number or an address), or an operator. */
const tokenPattern = /\s*(?:("(?:[^"\\]|\\.)*")|([\w.:/-]*[\w])|(&&|\|\||[=!<>]=|[!<>(){},~=]))/y;

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  const end = text.trimEnd().length;
  tokenPattern.lastIndex = 0;
  for (let at = 0; at < end; at = tokenPattern.lastIndex) {
    const match = tokenPattern.exec(text);
    if (!match) {
      throw new FilterError('filter.expected', {
        at: at + 1 + text.slice(at).search(/\S/),
        found: shown(text.slice(at).trim()),
        expected: 'raft.term > 3 && ip.dst == 10.0.0.5',
      });
    }
    const [whole, quoted, word, sign] = match;
    const start = match.index + whole.length - whole.trimStart().length;
    // In a quoted string only `\"` and `\\` are unescaped. Other backslashes are kept for regular expressions, so
    // `"\d+"` means the same as `"\\d+"`.
    if (quoted !== undefined) {
      tokens.push({ kind: 'text', text: quoted.slice(1, -1).replace(/\\(["\\])/g, '$1'), at: start });
    } else tokens.push({ kind: word === undefined ? 'sign' : 'word', text: word ?? sign ?? '', at: start });
  }
  return [...tokens, { kind: 'end', text: '', at: end }];
}

const spelled: { readonly [word: string]: string } = {
  and: '&&',
  or: '||',
  not: '!',
  eq: '==',
  ne: '!=',
  gt: '>',
  lt: '<',
  ge: '>=',
  le: '<=',
  '~': 'matches',
};
const comparisons = ['==', '!=', '>', '<', '>=', '<=', 'contains', 'matches', 'in'];

type Test = (packet: Lookup) => boolean;

const MASK_BITS = 32;
const addressOf = (text: string): number => text.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);

/**
 * Compares a field's value with a literal of the filter: negative, 0 or positive; undefined if the two cannot be
 * compared.
 */
function compare(value: Json, asked: Token): number | undefined {
  const { text } = asked;
  // A list is compared by its length: `raft.entries > 0`.
  const own = Array.isArray(value) ? value.length : typeof value === 'boolean' ? Number(value) : value;
  if (text === 'true' || text === 'false') {
    return typeof value === 'boolean' ? Number(value) - Number(text === 'true') : undefined;
  }
  if (typeof own === 'number') {
    return asked.kind === 'word' && text !== '' && !Number.isNaN(Number(text)) ? own - Number(text) : undefined;
  }
  if (typeof own !== 'string') return undefined;
  const [, network, bits] = /^(\d+\.\d+\.\d+\.\d+)\/(\d+)$/.exec(text) ?? [];
  if (network !== undefined) {
    let hosts = 1;
    for (let bit = Number(bits); bit < MASK_BITS; bit++) hosts *= 2;
    return Math.floor(addressOf(own) / hosts) - Math.floor(addressOf(network) / hosts);
  }
  return own === text ? 0 : own < text ? -1 : 1;
}

const signs: { readonly [sign: string]: (order: number) => boolean } = {
  '==': (order) => order === 0,
  '>': (order) => order > 0,
  '<': (order) => order < 0,
  '>=': (order) => order >= 0,
  '<=': (order) => order <= 0,
};

function holds(value: Json, sign: string, asked: Token): boolean {
  const order = compare(value, asked);
  return order !== undefined && signs[sign]!(order);
}

/**
 * Whether a value matches one member of a filter's `in {…}` set: a single value, or an inclusive range such as `2..5`.
 */
function isMember(value: Json, member: Token): boolean {
  const [low = '', high] = member.kind === 'word' ? member.text.split('..') : [];
  return high === undefined
    ? holds(value, '==', member)
    : holds(value, '>=', { ...member, text: low }) && holds(value, '<=', { ...member, text: high });
}

const asComparableText = (value: Json): string => (typeof value === 'string' ? value : JSON.stringify(value));

class Parser {
  readonly names = new Set<string>();
  readonly #tokens: readonly Token[];
  #next = 0;
  #states = 0;

  constructor(text: string) {
    this.#tokens = tokensOf(text);
  }

  get #token(): Token {
    return this.#tokens[this.#next]!;
  }

  #sign(): string {
    const { kind, text } = this.#token;
    return kind === 'text' ? '' : (spelled[text] ?? text);
  }

  #refuse(expected: string): never {
    const { kind, text, at } = this.#token;
    throw new FilterError(kind === 'end' ? 'filter.unfinished' : 'filter.expected', {
      at: at + 1,
      found: shown(text),
      expected,
    });
  }

  #take(sign: string): void {
    if (this.#sign() !== sign) this.#refuse(sign);
    this.#next++;
  }

  whole(): Test {
    const test = this.#either();
    if (this.#token.kind !== 'end') this.#refuse('&&, ||');
    return test;
  }

  #either(): Test {
    const tests = [this.#both()];
    while (this.#sign() === '||') {
      this.#next++;
      tests.push(this.#both());
    }
    return tests.length === 1 ? tests[0]! : (packet) => tests.some((test) => test(packet));
  }

  #both(): Test {
    const tests = [this.#single()];
    while (this.#sign() === '&&') {
      this.#next++;
      tests.push(this.#single());
    }
    return tests.length === 1 ? tests[0]! : (packet) => tests.every((test) => test(packet));
  }

  #single(): Test {
    if (this.#sign() === '!') {
      this.#next++;
      const test = this.#single();
      return (packet) => !test(packet);
    }
    if (this.#sign() === '(') {
      this.#next++;
      const test = this.#either();
      this.#take(')');
      return test;
    }
    if (this.#token.kind !== 'word' || !/^[a-z]/i.test(this.#token.text)) this.#refuse('raft.term, ip.dst, …');
    const name = this.#token.text;
    this.names.add(name);
    this.#next++;
    return this.#comparison(name);
  }

  #comparison(name: string): Test {
    const sign = this.#sign();
    if (sign === '=') this.#refuse('==');
    if (!comparisons.includes(sign)) return (packet) => packet(name).length > 0;
    this.#next++;
    if (sign === 'matches') {
      const pattern = this.#pattern();
      return (packet) => packet(name).some((value) => pattern.test(asComparableText(value)));
    }
    if (sign === 'in') {
      const members = this.#set();
      return (packet) => packet(name).some((value) => members.some((member) => isMember(value, member)));
    }
    const asked = this.#value();
    if (sign === 'contains') {
      return (packet) => packet(name).some((value) => asComparableText(value).includes(asked.text));
    }
    // As in Wireshark 4, `!=` holds only if every value of the field differs.
    if (sign === '!=') {
      return (packet) => packet(name).length > 0 && packet(name).every((value) => compare(value, asked) !== 0);
    }
    return (packet) => packet(name).some((value) => holds(value, sign, asked));
  }

  /** Parses the regular expression after `matches`. As in Wireshark, it is case-insensitive. */
  #pattern(): Pattern {
    const { text, at } = this.#value();
    const pattern = compilePattern(text, STATES_MAX - this.#states, 'is');
    if (typeof pattern === 'string') {
      throw new FilterError(`filter.pattern.${pattern}`, { at: at + 1, found: shown(text) });
    }
    this.#states += pattern.size;
    return pattern;
  }

  #value(): Token {
    const token = this.#token;
    if (token.kind !== 'word' && token.kind !== 'text') this.#refuse('3, 10.0.0.5, "…"');
    this.#next++;
    return token;
  }

  #set(): readonly Token[] {
    this.#take('{');
    const values = [this.#value()];
    while (this.#sign() !== '}') {
      if (this.#sign() === ',') this.#next++;
      values.push(this.#value());
    }
    this.#next++;
    return values;
  }
}

/**
 * Parses a display filter.
 * @throws FilterError with the position of the error
 */
export function parseFilter(text: string): Filter {
  if (text.length > FILTER_LENGTH_MAX) throw new FilterError('filter.too-long', { maximum: FILTER_LENGTH_MAX });
  const parser = new Parser(text);
  const matches = parser.whole();
  return { text, names: [...parser.names], matches };
}

/** Field names that stand for two fields, as `ip.addr` stands for `ip.src` and `ip.dst`. */
const pairs = new Map([
  ['addr', ['src', 'dst']],
  ['port', ['srcport', 'dstport']],
]);

/** All values at a path of keys. A list on the path contributes the values of each element. */
export function valuesAtPath(value: Json, path: readonly string[]): readonly Json[] {
  const [first, ...rest] = path;
  if (first === undefined) return [value];
  if (Array.isArray(value)) return (value as readonly Json[]).flatMap((one) => valuesAtPath(one, path));
  if (!isObject(value)) return [];
  const names = Object.hasOwn(value, first) ? [first] : (pairs.get(first) ?? []);
  return names.flatMap((name) => (value[name] === undefined ? [] : valuesAtPath(value[name], rest)));
}
