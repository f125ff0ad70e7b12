/** The search for an order of the operations on one register that explains every answer: see `linearizability.ts`. */
import type { Json } from '../util/json.ts';

/** An operation on one key. `invoked` and `returned` are distinct positions in the history. */
export type Operation = {
  readonly op: 'get' | 'put' | 'cas';
  readonly invoked: number;
  /**
   * The position of the response in the history. Null for an unanswered operation, which may take effect at any time
   * after `invoked`, or never. Callers leave out unanswered gets.
   */
  readonly returned: number | null;
  /** The value that a get read, or that a put or compare-and-set writes. */
  readonly value: Json;
  /** The expected value of a compare-and-set. */
  readonly expected?: Json;
};

/**
 * A possible value of the register, and the indices of the unanswered operations that have taken effect to produce that
 * value.
 */
export type Configuration = { readonly value: Json; readonly used: readonly number[] };

/** A valid order of some or all operations. */
export type Linearization = {
  /** Indices of operations, in the order of their linearization points. */
  readonly order: readonly number[];
  /** The register's value after the operations in `order`. */
  readonly value: Json;
  /**
   * The operation at which the order got stuck: it had to come next, but could not. Null if all answered operations are
   * in the order.
   */
  readonly blocked: number | null;
};

export type Verdict = 'linearizable' | 'violation' | 'unknown';

/**
 * A string that is equal for equal values. A string value only gets a `"` prefix, which is enough because no other JSON
 * value begins with a quotation mark.
 */
export function comparisonKey(value: Json): string {
  if (value === null) return 'null';
  return typeof value === 'string' ? `"${value}` : JSON.stringify(value);
}

/** The memoisation key packs this many flags into each number, so that the number stays a V8 small integer. */
const BITS_PER_WORD = 30;

/**
 * A partial linearization (a "path" of the search): the operations ordered so far, as a linked list from the last back
 * to the first.
 */
type Path = {
  /** The index of the last operation in this partial order; −1 if the order is empty. */
  readonly operation: number;
  readonly before: Path | null;
  /** The register's value after the operations ordered so far, as an index into the list of distinct values. */
  readonly value: number;
  /** How many of the operations ordered so far have a response. */
  readonly answered: number;
  /**
   * The earliest answered operation that has not been ordered yet, as a position in the list of answered operations.
   */
  readonly first: number;
  /** The longest valid order found so far that extends this partial order; null if no extension has been found. */
  longest: Path | null;
};

/**
 * A stack frame of the depth-first search: the order of operations so far (`path`), the shorter order to backtrack to
 * (`from`), and the candidates for the next operation.
 */
type Branch = { readonly path: Path; readonly from: Path | null; readonly candidates: readonly number[]; next: number };

/** A depth-first search over orders of operations, which remembers the states that were already tried. */
export class Search {
  steps = 0;
  longest: Path;
  readonly #operations: readonly Operation[];
  /** The indices of the answered operations, in the order of their invocations. */
  readonly #answered: readonly number[];
  /**
   * The unanswered writes whose value some operation read or expected. The search can ignore all other unanswered
   * writes.
   */
  readonly #unanswered: readonly number[];
  /** For each operation, whether it is an answered put whose value no operation ever read or expected. */
  readonly #unasked: readonly boolean[];
  readonly #numbers = new Map<string, number>();
  readonly #values: Json[] = [];
  /**
   * For each operation, the value written or read, as an index into `#values`. `#expected` has the expected values of
   * compare-and-sets in the same form.
   */
  readonly #value: readonly number[];
  readonly #expected: readonly number[];
  readonly #placed: Uint8Array;
  /**
   * The memoisation table. The key is a search state: the register's value, and which answered operations are ordered.
   * The value lists the sets of unanswered operations with which the search has reached that state.
   */
  readonly #seen = new Map<string, (readonly number[])[]>();
  /** The unanswered operations that take effect in the order that is being tried. */
  #used: number[] = [];
  readonly #ends: { readonly value: number; readonly used: readonly number[] }[] = [];
  readonly #longestWith: (Path | undefined)[] = [];
  readonly #linearizations = new Map<Path, Linearization>();

  /**
   * @param asked the values (as `comparisonKey` strings) that some get read or some compare-and-set expected
   * @param initial the register's value before any operation
   */
  constructor(operations: readonly Operation[], asked: ReadonlySet<string>, initial: Json = null) {
    this.#operations = operations;
    const all = operations.map((_operation, index) => index);
    const isAsked = operations.map(({ value }) => asked.has(comparisonKey(value)));
    this.#answered = all
      .filter((index) => operations[index]!.returned !== null)
      .sort((a, b) => operations[a]!.invoked - operations[b]!.invoked);
    this.#unanswered = all.filter((index) => operations[index]!.returned === null && isAsked[index]);
    this.#unasked = operations.map(({ op, returned }, index) => op === 'put' && returned !== null && !isAsked[index]!);
    this.#value = operations.map(({ value }) => this.#number(value));
    this.#expected = operations.map(({ expected }) => this.#number(expected ?? null));
    this.#placed = new Uint8Array(operations.length);
    this.longest = this.#start(initial);
  }

  #number(value: Json): number {
    const text = comparisonKey(value);
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    this.#numbers.set(text, this.#values.length);
    return this.#values.push(value) - 1;
  }

  #start(value: Json): Path {
    return { operation: -1, before: null, value: this.#number(value), answered: 0, first: 0, longest: null };
  }

  /**
   * Searches for a valid order, starting from each of the register states in `from`.
   * @param all whether to continue after the first valid order, to find every final state
   */
  run(from: readonly Configuration[], stepsMax: number, all: boolean): Verdict {
    let found = false;
    for (const { value, used } of from) {
      for (const operation of used) this.#placed[operation] = 1;
      this.#used = [...used];
      const verdict = this.#explore(this.#start(value), stepsMax, all);
      for (const operation of used) this.#placed[operation] = 0;
      if (verdict === 'unknown') return 'unknown';
      if (verdict === 'linearizable') found = true;
      if (found && !all) break;
    }
    return found ? 'linearizable' : 'violation';
  }

  ends(): readonly Configuration[] {
    return this.#ends.map(({ value, used }) => ({ value: this.#values[value]!, used }));
  }

  longestWith(operation: number): Path {
    return this.#longestWith[operation] ?? this.longest;
  }

  linearization(end: Path): Linearization {
    const known = this.#linearizations.get(end);
    if (known) return known;
    const order: number[] = [];
    for (let at: Path | null = end; at; at = at.before) if (at.operation >= 0) order.push(at.operation);
    const placed = new Set(order);
    let blocked: number | null = null;
    for (const operation of this.#answered) {
      if (!placed.has(operation) && (blocked === null || this.#returned(operation) < this.#returned(blocked))) {
        blocked = operation;
      }
    }
    const made: Linearization = { order: order.reverse(), value: this.#values[end.value]!, blocked };
    this.#linearizations.set(end, made);
    return made;
  }

  #returned(operation: number): number {
    return this.#operations[operation]!.returned ?? Infinity;
  }

  /** Depth-first search with an explicit stack, because a history can be longer than the call stack is deep. */
  #explore(start: Path, stepsMax: number, all: boolean): Verdict {
    const endsBefore = this.#ends.length;
    const stack: Branch[] = [];
    const visit = (next: Path, from: Path | null): void => {
      stack.push({ path: next, from, candidates: this.#candidates(next), next: 0 });
      if (next.first === this.#answered.length) this.#ends.push({ value: next.value, used: [...this.#used] });
    };
    if (this.#isNew(start)) visit(start, null);
    for (let branch = stack.at(-1); branch; branch = stack.at(-1)) {
      if (!all && this.#ends.length > endsBefore) break;
      const operation = branch.candidates[branch.next++];
      if (operation === undefined) {
        stack.pop();
        this.#leave(branch);
        continue;
      }
      const value = this.#apply(operation, branch.path.value);
      if (++this.steps > stepsMax) break;
      if (value < 0) continue;
      const next = this.#enter(operation, value, branch.path);
      if (this.#isNew(next)) visit(next, branch.path);
      else this.#retreat(next, branch.path);
    }
    const gaveUp = this.steps > stepsMax;
    for (let branch = stack.pop(); branch; branch = stack.pop()) this.#leave(branch);
    return gaveUp ? 'unknown' : this.#ends.length > endsBefore ? 'linearizable' : 'violation';
  }

  /** The register's value after an operation; −1 if the operation cannot come next. */
  #apply(operation: number, value: number): number {
    const { op } = this.#operations[operation]!;
    if (op === 'put') return this.#value[operation]!;
    if (op === 'get') return this.#value[operation] === value ? value : -1;
    return this.#expected[operation] === value ? this.#value[operation]! : -1;
  }

  /**
   * Appends an operation to the order. If the operation is a put, all eligible puts whose values nobody read are
   * inserted just before it: it overwrites their values, so their position is always valid there.
   */
  #enter(operation: number, value: number, before: Path): Path {
    let path = before;
    if (this.#operations[operation]!.op === 'put') {
      for (
        let covered = this.#nextUnasked(path, operation);
        covered !== null;
        covered = this.#nextUnasked(path, operation)
      ) {
        path = this.#place(covered, this.#value[covered]!, path);
      }
    }
    return this.#place(operation, value, path);
  }

  #nextUnasked({ first }: Path, but: number): number | null {
    let bound = Infinity;
    for (let at = first; at < this.#answered.length; at++) {
      const operation = this.#answered[at]!;
      if (this.#operations[operation]!.invoked > bound) break;
      if (this.#placed[operation] === 1) continue;
      if (this.#unasked[operation]! && operation !== but) return operation;
      bound = Math.min(bound, this.#returned(operation));
    }
    return null;
  }

  #place(operation: number, value: number, before: Path): Path {
    this.#placed[operation] = 1;
    const isAnswered = this.#operations[operation]!.returned !== null;
    if (!isAnswered) this.#used.push(operation);
    let { first } = before;
    while (first < this.#answered.length && this.#placed[this.#answered[first]!] === 1) first++;
    return { operation, before, value, answered: before.answered + (isAnswered ? 1 : 0), first, longest: null };
  }

  /** Backtracks from the order `left` to its prefix `from`, and marks the removed operations as not yet ordered. */
  #retreat(left: Path, from: Path | null): void {
    for (let at: Path | null = left; at && at !== from; at = at.before) this.#unplace(at);
  }

  #unplace({ operation }: Path): void {
    if (operation < 0) return;
    this.#placed[operation] = 0;
    if (this.#operations[operation]!.returned === null) this.#used.pop();
  }

  /** Backtracks from a stack frame whose candidates have all been tried, and records the longest valid orders found. */
  #leave({ path, from }: Branch): void {
    for (let at: Path | null = path; at && at !== from; at = at.before) {
      const { operation, before } = at;
      const longest = at.longest ?? at;
      if (longest.answered > this.longest.answered) this.longest = longest;
      if (operation >= 0 && longest.answered > (this.#longestWith[operation]?.answered ?? -1)) {
        this.#longestWith[operation] = longest;
      }
      if (before && longest.answered > (before.longest ?? before).answered) before.longest = longest;
      this.#unplace(at);
    }
  }

  /**
   * The operations that may be ordered next. An operation is eligible if it is not ordered yet, and no other unordered
   * operation returned before it was invoked.
   */
  #candidates({ value, first }: Path): readonly number[] {
    const candidates: number[] = [];
    let unasked: number | null = null;
    let bound = Infinity;
    for (let at = first; at < this.#answered.length; at++) {
      const operation = this.#answered[at]!;
      const { op, invoked } = this.#operations[operation]!;
      if (invoked > bound) break;
      if (this.#placed[operation] === 1) continue;
      bound = Math.min(bound, this.#returned(operation));
      if (op === 'get' && this.#value[operation] === value) return [operation];
      if (this.#unasked[operation]!) unasked = operation;
      else candidates.push(operation);
    }
    // Unanswered operations are tried last: they need not take effect, so an order without them is just as valid.
    for (const operation of this.#unanswered) {
      if (
        this.#placed[operation] === 0 &&
        this.#operations[operation]!.invoked < bound &&
        this.#value[operation] !== value
      ) {
        candidates.push(operation);
      }
    }
    // Puts whose values nobody read are interchangeable, so only one of them is tried.
    if (unasked !== null) candidates.push(unasked);
    return candidates;
  }

  /**
   * Memoisation: false if the search has already reached this state using a subset of the current unanswered
   * operations. Otherwise records the state and returns true.
   */
  #isNew({ value, first }: Path): boolean {
    let key = `${value}.${first}`;
    let bits = 0;
    let count = 0;
    // The memoisation key gets one bit for each operation that overlaps in time with the earliest operation not yet
    // ordered. The bit is 1 if the overlapping operation is already in the order.
    const bound = first < this.#answered.length ? this.#returned(this.#answered[first]!) : 0;
    for (
      let at = first + 1;
      at < this.#answered.length && this.#operations[this.#answered[at]!]!.invoked < bound;
      at++
    ) {
      if (this.#placed[this.#answered[at]!] === 1) bits |= 1 << count;
      if (++count < BITS_PER_WORD) continue;
      key += `.${bits}`;
      bits = 0;
      count = 0;
    }
    key += `.${bits}`;
    const before = this.#seen.get(key);
    if (before?.some((used) => used.every((operation) => this.#placed[operation] === 1))) return false;
    if (before) before.push([...this.#used]);
    else this.#seen.set(key, [[...this.#used]]);
    return true;
  }
}
