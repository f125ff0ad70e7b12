/**
 * Linearizability of a register with get, put and compare-and-set: the search of Wing and Gong ("Testing and Verifying
 * Concurrent Objects", 1993) with the memory of Lowe ("Testing for linearizability", 2017). Keys are judged one by one,
 * because a history is linearizable where that of every key is (Horn, Kroening: "Faster linearizability checking via
 * P-compositionality", 2015).
 *
 * Three more facts about registers keep it fast. A get that may come next and reads what is there comes next: it
 * changes nothing, and whatever follows may follow it as well. A put that may come next and whose value nobody asks for
 * comes just before the next put, which covers it. And of two ways to the same value over the same answered operations,
 * the one that needed fewer unanswered ones can do all that the other can.
 */
import type { Json } from '../util/json.ts';
import {
  Search,
  textOf,
  type Configuration,
  type Linearization,
  type Operation,
  type Verdict,
} from './register-search.ts';

export type Judgement = {
  readonly verdict: Verdict;
  readonly steps: number;
  /** The longest order found: all answered operations where they are linearizable. */
  readonly longest: Linearization;
  /**
   * The longest order that holds this operation; the longest of all where none does. The same one is the same object.
   */
  longestWith(operation: number): Linearization;
};

/**
 * Steps after which the answer is "unknown": seconds of work, and far more than the history of a real register takes.
 */
export const STEPS_MAX = 1_000_000;

/**
 * Judges the operations on one key.
 * @param initial what it holds before the first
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

/** Whether some order of the operations exists that begins at one of these configurations. */
export function continues(operations: readonly Operation[], from: readonly Configuration[], stepsMax: number): Verdict {
  return new Search(operations, askedIn(operations)).run(from, stepsMax, false);
}

/**
 * All configurations in which the register may be after these operations, of which none is under way any more except
 * those that stay unanswered. Configurations that can do no more than another are left out.
 * @returns none when the history is no history of a register; null when that took too many steps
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

/** Values that nobody has asked for, of answered puts that may be the last: nothing was begun after them. */
function lastValues(operations: readonly Operation[], asked: ReadonlySet<string>): readonly string[] {
  const begun = operations.reduce(
    (latest, { invoked, returned }) => (returned === null ? latest : Math.max(latest, invoked)),
    -1,
  );
  return operations
    .filter(
      ({ op, returned, value }) => op === 'put' && returned !== null && returned > begun && !asked.has(textOf(value)),
    )
    .map(({ value }) => textOf(value));
}

/** What an unanswered operation that nobody has asked for makes of an end: it may always be the last. */
function overwritten(
  operations: readonly Operation[],
  asked: ReadonlySet<string>,
  ends: readonly Configuration[],
): readonly Configuration[] {
  return operations.flatMap(({ op, returned, value, expected }, operation) => {
    if (returned !== null || asked.has(textOf(value))) return [];
    const found = textOf(expected ?? null);
    const before = ends.filter((end) => !end.used.includes(operation) && (op === 'put' || textOf(end.value) === found));
    return before.map(({ used }) => ({ value, used: [...used, operation] }));
  });
}

/** Those that can do what no other one can. */
function leastOf(ends: readonly Configuration[]): readonly Configuration[] {
  return ends.filter(
    (end, at) =>
      !ends.some((other, place) => place !== at && doesAll(other, end) && (place < at || !doesAll(end, other))),
  );
}

/** One operation with nothing beside it needs no search: what it has found or read must have been there. */
function afterOne({ op, value, expected }: Operation, from: readonly Configuration[]): readonly Configuration[] {
  const found = textOf(op === 'get' ? value : (expected ?? null));
  return op === 'put' || from.some((configuration) => textOf(configuration.value) === found)
    ? [{ value, used: [] }]
    : [];
}

/** Whether what can follow `end` can follow `other` as well. */
function doesAll(other: Configuration, end: Configuration): boolean {
  return other.value === end.value && other.used.every((operation) => end.used.includes(operation));
}

/** The values that somebody asks for, as texts: what gets have read, and what compare-and-sets expect. */
function askedIn(operations: readonly Operation[]): ReadonlySet<string> {
  const asked = new Set<string>();
  for (const { op, value, expected } of operations) {
    if (op !== 'put') asked.add(textOf(op === 'get' ? value : (expected ?? null)));
  }
  return asked;
}
