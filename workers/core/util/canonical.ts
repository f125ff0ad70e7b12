import type { JsonWith } from './json.ts';

/**
 * Canonical JSON, identical for equal values: keys are sorted, bigints keep all their digits, and undefined is null.
 */
export function canonicalText(value: JsonWith<bigint> = null): string {
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (isList(value)) return `[${value.map(canonicalText).join(',')}]`;
  const names = Object.keys(value).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonicalText(value[name])}`).join(',')}}`;
}

function isList(value: object): value is readonly JsonWith<bigint>[] {
  return Array.isArray(value);
}

/** Whether two values are equal, whatever the order of their keys. */
export function isSameJson(a: JsonWith<bigint> | undefined, b: JsonWith<bigint> | undefined): boolean {
  return canonicalText(a) === canonicalText(b);
}
