/**
 * Policies of a definitions file (rabbitmq.com/docs/policies): arguments for all queues or exchanges whose names match
 * a pattern.
 */
import { isObject, type JsonObject } from '../../../core/util/json.ts';
import { compilePattern, type Pattern } from '../../../core/util/pattern.ts';

export type Policy = {
  readonly name: string;
  readonly pattern: Pattern | null;
  readonly appliesTo: string;
  readonly priority: number;
  readonly definition: JsonObject;
};

/**
 * A file may come from a stranger: the states of all patterns times the characters of all names are at most so many.
 */
const STEPS_MAX = 5_000_000;
const STATES_MAX = 1000;

/**
 * A policy's pattern is null where it is no regular expression, needs backtracking, or would take too long.
 * @param names all that the patterns will be held against
 */
export function policiesOf(listed: readonly JsonObject[], names: readonly string[]): readonly Policy[] {
  let statesLeft = STEPS_MAX / names.reduce((characters, { length }) => characters + length + 1, 1);
  return listed.map(({ name, pattern: text, 'apply-to': appliesTo, priority, definition }) => {
    const compiled =
      typeof text === 'string' && text.length <= STATES_MAX
        ? compilePattern(text, Math.min(STATES_MAX, statesLeft), '')
        : 'unsupported';
    const pattern = typeof compiled === 'string' ? null : compiled;
    statesLeft -= compiled === 'too-large' ? STATES_MAX : (pattern?.size ?? 0);
    return {
      name: typeof name === 'string' ? name : '',
      pattern,
      appliesTo: typeof appliesTo === 'string' ? appliesTo : 'all',
      priority: typeof priority === 'number' ? priority : 0,
      definition: isObject(definition) ? definition : {},
    };
  });
}

/**
 * The definition of the one policy that holds: of those that match, the one with the highest priority.
 * @param kinds the values of `apply-to` that include it
 */
export function definitionFor(policies: readonly Policy[], name: string, kinds: readonly string[]): JsonObject {
  const matching = policies.filter(
    ({ pattern, appliesTo }) => (appliesTo === 'all' || kinds.includes(appliesTo)) && pattern?.test(name),
  );
  return matching.toSorted((a, b) => b.priority - a.priority)[0]?.definition ?? {};
}
