/**
 * A value that survives `JSON.parse(JSON.stringify(x))` unchanged. Process states, messages, configurations and the
 * state of checks and metrics must all be such values.
 */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

export type JsonObject = { readonly [key: string]: Json };

/**
 * A JSON value that may also contain integers too large for a `number`, represented by the type `Long`, such as
 * `bigint`.
 */
export type JsonWith<Long> = Json | Long | readonly JsonWith<Long>[] | { readonly [key: string]: JsonWith<Long> };

/** A record whose owner may assign to its fields. */
export type Mutable<Value> = { -readonly [Field in keyof Value]: Value[Field] };

/** Whether a value is an object: neither null nor an array. */
export function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export const listIn = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);
export const objectIn = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});
export const textIn = (value: Json | undefined): string => (typeof value === 'string' ? value : '');

/** Quicker than `isSameJson`, but the order of keys counts. */
export function hasSameJsonText(a: Json | undefined, b: Json | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/**
 * Like `{ ...base, ...more }`, for hot paths. In Node 20, a spread that adds a new key creates a new hidden class each
 * time, which slows down everything that reads the result.
 */
export function extended<Base extends object, const More extends object>(base: Base, more: More): Base & More {
  return Object.assign({}, base, more);
}

/** An object's entries in the order of their keys, which is the same however the object was written. */
export function sortedEntries(value: Json | undefined): (readonly [string, Json])[] {
  return isObject(value)
    ? Object.keys(value)
        .sort()
        .map((key) => [key, value[key]!])
    : [];
}
