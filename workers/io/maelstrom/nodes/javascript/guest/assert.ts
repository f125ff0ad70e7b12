/** `node:assert` */
import { inspect } from './inspect.ts';

type Same = (a: unknown, b: unknown) => boolean;
// oxlint-disable-next-line eqeqeq -- what `assert.equal` means
const isLooselySame: Same = (a, b) => a == b;

function isDeepEqual(a: unknown, b: unknown, same: Same): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null || a === b) return same(a, b);
  if (same === Object.is && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
  if (a instanceof Date) return Number(a) === Number(b);
  if (a instanceof Set || a instanceof Map) {
    const others = [...(b as Iterable<unknown>)];
    return a.size === others.length && [...a].every((item) => others.some((other) => isDeepEqual(item, other, same)));
  }
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => Object.hasOwn(b, key) && isDeepEqual(Reflect.get(a, key), Reflect.get(b, key), same))
  );
}

export const isDeepStrictEqual: Same = (a, b) => isDeepEqual(a, b, Object.is);

class AssertionError extends Error {
  override name = 'AssertionError';
  readonly code = 'ERR_ASSERTION';
}

function fail(message: unknown = 'Failed'): never {
  throw message instanceof Error ? message : new AssertionError(String(message));
}

function check(holds: unknown, message: unknown): void {
  if (!holds) fail(message);
}

const comparing = (holds: Same, operator: string) => (a: unknown, b: unknown, message?: unknown) =>
  holds(a, b) ? undefined : fail(message ?? `${inspect(a)} ${operator} ${inspect(b)}`);

function assertWith(same: Same) {
  const ok = (value: unknown, message: unknown = 'The expression evaluated to a falsy value') => check(value, message);
  return Object.assign(ok, {
    ok,
    fail,
    AssertionError,
    equal: comparing(same, '=='),
    notEqual: comparing((a, b) => !same(a, b), '!='),
    strictEqual: comparing(Object.is, '==='),
    notStrictEqual: comparing((a, b) => !Object.is(a, b), '!=='),
    deepEqual: comparing((a, b) => isDeepEqual(a, b, same), 'deepEqual'),
    notDeepEqual: comparing((a, b) => !isDeepEqual(a, b, same), 'notDeepEqual'),
    deepStrictEqual: comparing(isDeepStrictEqual, 'deepStrictEqual'),
    notDeepStrictEqual: comparing((a, b) => !isDeepStrictEqual(a, b), 'notDeepStrictEqual'),
    match: comparing((text, pattern) => (pattern as RegExp).test(String(text)), 'matches'),
    ifError: (error: unknown) => check(error === undefined || error === null, error),
  });
}

export const strict = assertWith(Object.is);
export const assert = Object.assign(assertWith(isLooselySame), { strict });
