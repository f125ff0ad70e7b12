/**
 * Linearizability of a register with get, put and compare-and-set: the search of Wing and Gong ("Testing and Verifying
 * Concurrent Objects", 1993) with Lowe's memoisation ("Testing for linearizability", 2017). Keys are checked
 * separately, because a history is linearizable if each key's history is (Horn, Kroening: "Faster linearizability
 * checking via P-compositionality", 2015).
 *
 * Three facts about registers prune the search:
 * - A get that may come next and reads the current value is placed next, because a get changes nothing.
 * - A put whose value is never observed is placed just before the next put, which overwrites the value.
 * - Of two paths to the same value over the same answered operations, the path with fewer unanswered operations
 *   dominates.
 */
import type { Json } from '../util/json.ts';
import {
  Search,
  comparisonKey,
  type Configuration,
  type Linearization,
  type Operation,
  type Verdict,
} from './register-search.ts';

/** The result of checking one key. */
export type Judgement = {
  readonly verdict: Verdict;
  readonly steps: number;
  /** The longest valid order found. If the history is linearizable, this order has all answered operations. */
  readonly longest: Linearization;
  /**
   * The longest valid order of operations that contains the given operation, or `longest` if no order does. Equal
   * orders are returned as the same object.
   */
  longestWith(operation: number): Linearization;
};

/**
 * The search gives up with the verdict "unknown" after this many steps. A million steps take seconds, and are far more
 * than a realistic history of one register needs.
 */
export const STEPS_MAX = 1_000_000;

/**
 * Checks the operations on one key.
 * @param initial the key's value before the first operation
 */
export function judgeRegister(
  operations: readonly Operation[],
  stepsMax: number = STEPS_MAX,
  initial: Json = null,
): Judgement {
  const search = new Search(operations, askedIn(operations), initial);
  const verdict = search.run([{ value: initial, used: [] }], stepsMax, false);
  return {
    verdict,
    steps: search.steps,
    longest: search.linearization(search.longest),
    longestWith: (operation) => search.linearization(search.longestWith(operation)),
  };
}

/** Whether the operations are linearizable if the register starts in any one of the states in `from`. */
export function checkFromConfigurations(
  operations: readonly Operation[],
  from: readonly Configuration[],
  stepsMax: number,
): Verdict {
  return new Search(operations, askedIn(operations)).run(from, stepsMax, false);
}

/**
 * Returns all states that the register can be in after these operations, none of which may still get an answer later. A
 * state is left out as redundant if another state has the same value and uses only a subset of its unanswered
 * operations.
 * @returns an empty list if the operations are not linearizable; null if the search exceeded its budget
 */
export function configurationsAfter(
  operations: readonly Operation[],
  from: readonly Configuration[],
  stepsMax: number,
): readonly Configuration[] | null {
  const alone = operations.length === 1 ? operations[0] : undefined;
  if (alone && alone.returned !== null) return afterOne(alone, from);
  const asked = askedIn(operations);
  const ends: Configuration[] = [];
  let steps = 0;
  for (const asking of [asked, ...lastValues(operations, asked).map((value) => new Set([...asked, value]))]) {
    const search = new Search(operations, asking);
    const verdict = search.run(from, stepsMax - steps, true);
    steps += search.steps;
    if (verdict === 'unknown') return null;
    ends.push(...search.ends());
  }
  if (operations.every(({ returned }) => returned !== null)) return leastOf(ends);
  return leastOf([...ends, ...overwritten(operations, asked, leastOf(ends))]);
}

/**
 * The values of answered puts that nobody read, but that the register may hold at the end. A put can be ordered last if
 * no answered operation was invoked after the put returned.
 */
function lastValues(operations: readonly Operation[], asked: ReadonlySet<string>): readonly string[] {
  const begun = operations.reduce(
    (latest, { invoked, returned }) => (returned === null ? latest : Math.max(latest, invoked)),
    -1,
  );
  return operations
    .filter(
      ({ op, returned, value }) =>
        op === 'put' && returned !== null && returned > begun && !asked.has(comparisonKey(value)),
    )
    .map(({ value }) => comparisonKey(value));
}

/**
 * The extra final states of the register that arise if an unanswered write, whose value nobody read, takes effect after
 * all other operations.
 */
function overwritten(
  operations: readonly Operation[],
  asked: ReadonlySet<string>,
  ends: readonly Configuration[],
): readonly Configuration[] {
  return operations.flatMap(({ op, returned, value, expected }, operation) => {
    if (returned !== null || asked.has(comparisonKey(value))) return [];
    const found = comparisonKey(expected ?? null);
    const before = ends.filter(
      (end) => !end.used.includes(operation) && (op === 'put' || comparisonKey(end.value) === found),
    );
    return before.map(({ used }) => ({ value, used: [...used, operation] }));
  });
}

/** Removes duplicate register states, and states that another state dominates (allows all the same continuations). */
function leastOf(ends: readonly Configuration[]): readonly Configuration[] {
  return ends.filter(
    (end, at) =>
      !ends.some((other, place) => place !== at && doesAll(other, end) && (place < at || !doesAll(end, other))),
  );
}

/**
 * The register's states after one answered operation, without a search. A get or compare-and-set is valid only if some
 * state in `from` has the value that it read or expected.
 */
function afterOne({ op, value, expected }: Operation, from: readonly Configuration[]): readonly Configuration[] {
  const found = comparisonKey(op === 'get' ? value : (expected ?? null));
  return op === 'put' || from.some((configuration) => comparisonKey(configuration.value) === found)
    ? [{ value, used: [] }]
    : [];
}

/** Whether the register state `other` dominates `end`: any operations that can follow `end` can also follow `other`. */
function doesAll(other: Configuration, end: Configuration): boolean {
  return other.value === end.value && other.used.every((operation) => end.used.includes(operation));
}

/**
 * All values that were observed, as `comparisonKey` strings: the results of gets, and the expected values of
 * compare-and-sets.
 */
function askedIn(operations: readonly Operation[]): ReadonlySet<string> {
  const asked = new Set<string>();
  for (const { op, value, expected } of operations) {
    if (op !== 'put') asked.add(comparisonKey(op === 'get' ? value : (expected ?? null)));
  }
  return asked;
}
