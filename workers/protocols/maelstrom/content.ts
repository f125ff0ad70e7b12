import { isObject, type Json } from '../../core/util/json.ts';

/** A text that is equal for values of equal content, whatever the order of their keys. */
export function contentOf(value: Json | undefined): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  if (!isObject(value)) return `[${value.map(contentOf).join()}]`;
  const keys = Object.keys(value).sort();
  return `{${keys.map((key) => `${JSON.stringify(key)}:${contentOf(value[key])}`).join()}}`;
}
