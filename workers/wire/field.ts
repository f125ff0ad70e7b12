import type { Json, JsonObject } from '../core/util/json.ts';

/** A field of a message, and its byte range. */
export interface Field {
  readonly name: string;
  /** The field's value. A group of fields has none. */
  readonly value?: Json;
  /** The name of a numeric value, such as "Publish Message" for 3. */
  readonly meaning?: string;
  /** Bytes from the start of the message. */
  readonly offset: number;
  readonly length: number;
  /** Which bits of these bytes it takes, where it shares them with others. */
  readonly mask?: number;
  /** The correct value, if the bytes hold a wrong one, such as a bad checksum. */
  readonly expected?: Json;
  readonly fields?: readonly Field[];
  /** Its fields are the elements of a list, whatever their names. */
  readonly list?: true;
}

/** A field that holds a value. Written out, because a spread costs more than reading the field. */
export function fieldOf(name: string, value: Json, meaning: string | undefined, offset: number, length: number): Field {
  return meaning === undefined ? { name, value, offset, length } : { name, value, meaning, offset, length };
}

/** The key that holds the name of the numeric value in the field `name`. */
const meaningOf = (name: string): string => `${name} (name)`;

function valueOf(field: Field): Json {
  const { value, fields, list } = field;
  if (fields === undefined) return value ?? null;
  if (list) return fields.map(valueOf);
  return value === undefined ? valuesOf(fields) : { value, ...valuesOf(fields) };
}

/**
 * The fields as JSON, in the form in which network analysers export them: groups are objects, and a field that repeats
 * in a group is an array. An encoder takes the same form.
 */
export function valuesOf(fields: readonly Field[]): JsonObject {
  const values: { [name: string]: Json } = {};
  let repeated: Map<string, Json[]> | undefined;
  const add = (name: string, value: Json): void => {
    if (Object.hasOwn(values, name)) {
      repeated ??= new Map();
      if (!repeated.has(name)) repeated.set(name, (values[name] = [values[name]!]));
      repeated.get(name)!.push(value);
    } else if (name === '__proto__') {
      // A name from a packet, such as `__proto__`, must not set the prototype.
      Object.defineProperty(values, name, { value, enumerable: true, writable: true, configurable: true });
    } else values[name] = value;
  };
  for (const field of fields) {
    add(field.name, valueOf(field));
    if (field.meaning !== undefined) add(meaningOf(field.name), field.meaning);
  }
  return values;
}

/** The byte range of a value of `valuesOf`; `path` leads to the value, key by key. */
export interface FieldPosition {
  readonly path: readonly (string | number)[];
  readonly offset: number;
  readonly length: number;
  readonly mask?: number;
}

/** The positions of all fields, each group before its children. */
export function placesOf(
  fields: readonly Field[],
  list = false,
  around: FieldPosition['path'] = [],
): readonly FieldPosition[] {
  const counts = new Map<string, number>();
  for (const { name } of fields) counts.set(name, (counts.get(name) ?? 0) + 1);
  const seen = new Map<string, number>();
  return fields.flatMap(({ name, offset, length, mask, fields: inner, list: listed }, index) => {
    const before = seen.get(name) ?? 0;
    seen.set(name, before + 1);
    const path = [...around, ...(list ? [index] : (counts.get(name) ?? 1) > 1 ? [name, before] : [name])];
    return [{ path, offset, length, ...(mask !== undefined && { mask }) }, ...placesOf(inner ?? [], listed, path)];
  });
}
