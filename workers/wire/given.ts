import { isObject, type Json } from '../core/util/json.ts';

/** The fields given to an encoder, each consumed once. A repeated field is an array, consumed element by element. */
export class Given {
  readonly #values: Json;
  readonly #taken = new Map<string, number>();
  /** In a table with arbitrary keys no key repeats, so an array is one value. */
  whole = false;

  constructor(values: Json) {
    this.#values = values;
  }

  #all(name: string): readonly Json[] {
    const values = this.#values;
    if (Array.isArray(values)) return values;
    if (!isObject(values) || !Object.hasOwn(values, name)) return [];
    const value = values[name] ?? null;
    return Array.isArray(value) && !this.whole ? value : [value];
  }

  /** The elements of a list are taken in their order, whatever their names. */
  #keyOf(name: string): string {
    return Array.isArray(this.#values) ? '' : name;
  }

  count(name: string): number {
    return this.#all(name).length - (this.#taken.get(this.#keyOf(name)) ?? 0);
  }

  next(name: string): Json | undefined {
    return this.#all(name)[this.#taken.get(this.#keyOf(name)) ?? 0];
  }

  take(name: string): Json | undefined {
    const key = this.#keyOf(name);
    const index = this.#taken.get(key) ?? 0;
    this.#taken.set(key, index + 1);
    return this.#all(name)[index];
  }

  /** Fields are written in the order in which they were given: it is part of the message. */
  names(): readonly string[] {
    const values = this.#values;
    if (!isObject(values)) return [];
    const isSaidOfAnother = (name: string): boolean =>
      name.endsWith(')') && Object.hasOwn(values, name.replace(/ \([^()]*\)$/, ''));
    return Object.keys(values).filter((name) => !this.#taken.has(name) && !isSaidOfAnother(name));
  }

  /** A list as a whole. */
  list(name: string): readonly Json[] {
    if (!Array.isArray(this.#values) && !this.whole) return this.#all(name);
    const element = this.take(name);
    return Array.isArray(element) ? element : [];
  }
}
