/**
 * Policies and operator policies of a definitions file (rabbitmq.com/docs/policies): arguments for all queues or
 * exchanges of a vhost whose names match a pattern.
 */
import { objectIn, type JsonObject } from '../../../../core/util/json.ts';
import { compilePattern, type Pattern } from '../../../../core/util/pattern.ts';
import { listOf, nameOf, textOf, vhostOf } from './file.ts';
import { isForeign, type QueueType } from './keys.ts';

export type Policy = {
  readonly name: string;
  readonly vhost: string;
  readonly isOperators: boolean;
  /** Null where it is no regular expression, needs backtracking, or would take too long. */
  readonly pattern: Pattern | null;
  readonly appliesTo: string;
  readonly priority: number;
  readonly definition: JsonObject;
};

/** A queue or exchange that a policy is matched against. */
export type Subject = { readonly name: string; readonly vhost: string; readonly type: QueueType | 'exchange' };

/** The file is untrusted, so the product of all patterns' states and all names' characters is limited. */
const STEPS_MAX = 5_000_000;
const STATES_MAX = 1000;

export const isOperatorPolicy = (parameter: JsonObject): boolean => parameter['component'] === 'operator_policy';

/** @param names all names that the patterns will be matched against */
export function policiesOf(file: JsonObject, names: readonly string[]): readonly Policy[] {
  let statesLeft = STEPS_MAX / names.reduce((characters, { length }) => characters + length + 1, 1);
  const policyOf = (entry: JsonObject, fields: JsonObject, isOperators: boolean): Policy => {
    const { pattern: text, priority } = fields;
    const compiled =
      typeof text === 'string' && text.length <= STATES_MAX
        ? compilePattern(text, Math.min(STATES_MAX, statesLeft), '')
        : 'unsupported';
    const pattern = typeof compiled === 'string' ? null : compiled;
    statesLeft -= compiled === 'too-large' ? STATES_MAX : (pattern?.size ?? 0);
    return {
      name: nameOf(entry),
      vhost: vhostOf(entry),
      isOperators,
      pattern,
      appliesTo: textOf(fields['apply-to']) ?? 'all',
      priority: typeof priority === 'number' ? priority : 0,
      definition: objectIn(fields['definition']),
    };
  };
  const operators = listOf(file['parameters']).filter(isOperatorPolicy);
  return [
    ...listOf(file['policies']).map((entry) => policyOf(entry, entry, false)),
    ...operators.map((entry) => policyOf(entry, objectIn(entry['value']), true)),
  ];
}

export function matches({ vhost, appliesTo, pattern }: Policy, subject: Subject): boolean {
  const kinds = subject.type === 'exchange' ? ['all', 'exchanges'] : ['all', 'queues', `${subject.type}_queues`];
  return vhost === subject.vhost && kinds.includes(appliesTo) && pattern !== null && pattern.test(subject.name);
}

/** A key that makes a queue of this type skip the whole policy. */
export function foreignKeyOf({ definition }: Policy, { type }: Subject): string | undefined {
  const names = Object.keys(definition).sort();
  return names.find((name) => type !== 'exchange' && isForeign(name, type));
}

/** The matching policy and the matching operator policy with the highest priority. */
export function policiesFor(policies: readonly Policy[], subject: Subject): { user: JsonObject; operator: JsonObject } {
  const matching = policies
    .filter((policy) => matches(policy, subject) && foreignKeyOf(policy, subject) === undefined)
    .toSorted((a, b) => b.priority - a.priority);
  return {
    user: matching.find(({ isOperators }) => !isOperators)?.definition ?? {},
    operator: matching.find(({ isOperators }) => isOperators)?.definition ?? {},
  };
}
