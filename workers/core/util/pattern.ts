/**
 * Regular expressions that cannot hang: filters and policies arrive in links and files, and the engine's own `RegExp`
 * needs exponential time for `(a+)+b`. This is Thompson's construction, whose time is the number of states times the
 * length of the text.
 */

/**
 * A state of the automaton. With `reads`, the state consumes one character, which must match it. With `holds`, the
 * state is a zero-width assertion such as `^`.
 */
type State = {
  readonly reads?: RegExp;
  readonly holds?: (text: string, at: number) => boolean;
  readonly next: State[];
};

/** A compiled subexpression: given the automaton state that follows it, creates its states and returns the first. */
type Part = (next: State) => State;

export type Pattern = {
  /** The number of states of the automaton. Matching takes time proportional to this for each character of the text. */
  readonly size: number;
  test(text: string): boolean;
};

/**
 * Why a regular expression is refused. `unsupported`: it is invalid or needs backtracking (`\1`, `(?<=`, `a(?=`).
 * `too-large`: its automaton has too many states.
 */
export type Refusal = 'unsupported' | 'too-large';

const repetition = String.raw`(?:[*+?]|\{\d+(?:,\d*)?\})\??`;
/** Matches one token of a regular expression: a quantifier, a group's opening, a class, an escape, or one character. */
const tokenPattern = new RegExp(
  String.raw`${repetition}|\((?:\?[:=!]|\?<\w+>|\?)?|\[(?:[^\]\\]|\\.)*\]|\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|c[a-zA-Z]|0[0-7]{0,2}|.)|.`,
  'gs',
);
const isRepetition = new RegExp(`^${repetition}$`);
const isLookahead = (token: string): boolean => token === '(?=' || token === '(?!';
/**
 * Whether a token needs backtracking. A lookahead normally does, except directly after `^`, as in `^(?!amq\.)`, where
 * it is evaluated only once.
 */
const needsBacktracking = (token: string, before: string | undefined): boolean =>
  isLookahead(token) ? before !== '^' : /^(\(\?|\\[1-9k])$/.test(token);

const isWord = (text: string, at: number): boolean => /\w/.test(text.charAt(at));
const anchors = new Map<string, NonNullable<State['holds']>>([
  ['^', (_, at) => at === 0],
  ['$', (text, at) => at === text.length],
  ['\\b', (text, at) => isWord(text, at - 1) !== isWord(text, at)],
  ['\\B', (text, at) => isWord(text, at - 1) === isWord(text, at)],
]);

function boundsOf(token: string): readonly [least: number, most: number] {
  if (!token.startsWith('{')) return [token.startsWith('+') ? 1 : 0, token.startsWith('?') ? 1 : Infinity];
  const [least = '', most = least] = token.replace(/[{}?]/g, '').split(',');
  return [Number(least), most === '' ? Infinity : Number(most)];
}

/** Compiles the tokens of a syntactically valid regular expression into an automaton. */
class Compiler {
  size = 0;
  readonly #tokens: string[];
  readonly #sizeMax: number;
  readonly #flags: string;

  constructor(tokens: readonly string[], sizeMax: number, flags: string) {
    this.#tokens = [...tokens];
    this.#sizeMax = sizeMax;
    this.#flags = flags;
  }

  /**
   * Counts a new state of the automaton, and returns it.
   * @throws RangeError if that exceeds the maximum number of states
   */
  #state(state: State): State {
    if (++this.size > this.#sizeMax) throw new RangeError('too many states');
    return state;
  }

  /** Parses `a|b|…` up to the closing parenthesis of the current group, or the end of the expression. */
  either(): Part {
    const options: Part[][] = [[]];
    for (let token = this.#tokens.shift(); token !== undefined && token !== ')'; token = this.#tokens.shift()) {
      if (token === '|') options.push([]);
      else options.at(-1)!.push(this.#repeated(this.#atom(token)));
    }
    return (next) =>
      this.#state({
        next: options.map((parts) => parts.reduceRight((after, part) => part(after), this.#state({ next: [next] }))),
      });
  }

  #atom(token: string): Part {
    if (isLookahead(token)) return this.#lookahead(token === '(?=');
    return token.startsWith('(') ? this.either() : this.#single(token);
  }

  #lookahead(wanted: boolean): Part {
    const ahead = this.either();
    return (next) => {
      const end: State = { next: [] };
      const start = this.#single('^')(ahead(end));
      return this.#state({ holds: (text) => reaches(start, end, text) === wanted, next: [next] });
    };
  }

  #single(token: string): Part {
    const holds = anchors.get(token);
    // A native `RegExp` is safe here: it matches a single character, so it cannot backtrack.
    const condition = holds ? { holds } : { reads: new RegExp(token, this.#flags) };
    return (next) => this.#state({ ...condition, next: [next] });
  }

  #repeated(part: Part): Part {
    if (!isRepetition.test(this.#tokens[0] ?? '')) return part;
    const [least, most] = boundsOf(this.#tokens.shift()!);
    return (next) => {
      let first = this.#state({ next: [next] });
      if (most === Infinity) first.next.push(part(first));
      else for (let count = least; count < most; count++) first = this.#state({ next: [part(first), next] });
      for (let count = 0; count < least; count++) first = part(first);
      return first;
    };
  }
}

/** Simulates the automaton on all paths at once, one character at a time. A match may begin anywhere. */
function reaches(start: State, end: State, text: string): boolean {
  const visited = new Map<State, number>();
  let following: State[] = [];
  for (let at = 0; at <= text.length; at++) {
    const open = [start, ...following];
    following = [];
    for (let state = open.pop(); state; state = open.pop()) {
      if (state === end) return true;
      if (visited.get(state) === at) continue;
      visited.set(state, at);
      if (state.reads?.test(text.charAt(at))) following.push(...state.next);
      else if (!state.reads && (state.holds?.(text, at) ?? true)) open.push(...state.next);
    }
  }
  return false;
}

/**
 * Compiles a regular expression.
 * @param flags as for `RegExp`: `i` ignores case, and with `s` a dot matches a line break
 */
export function compilePattern(source: string, sizeMax: number, flags: '' | 'is'): Pattern | Refusal {
  try {
    // The native `RegExp` is built only to check the syntax; it is never run on any text.
    const tokens = new RegExp(source).source.match(tokenPattern) ?? [];
    if (tokens.some((token, at) => needsBacktracking(token, tokens[at - 1]))) return 'unsupported';
    const compiler = new Compiler(tokens, sizeMax, flags);
    const end: State = { next: [] };
    const start = compiler.either()(end);
    return { size: compiler.size, test: (text) => reaches(start, end, text) };
  } catch (error) {
    if (error instanceof SyntaxError) return 'unsupported';
    if (error instanceof RangeError) return 'too-large';
    throw error;
  }
}
