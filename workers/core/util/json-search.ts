import { isObject, type Json, type JsonObject } from './json.ts';

/** Whether a value is, or holds at any depth, an object that passes a test. */
export function holdsObject(value: Json | undefined, test: (object: JsonObject) => boolean): boolean {
  if (Array.isArray(value)) return value.some((item: Json) => holdsObject(item, test));
  if (!isObject(value)) return false;
  const keys = Object.keys(value).sort();
  return test(value) || keys.some((key) => holdsObject(value[key], test));
}
