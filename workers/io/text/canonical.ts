import type { JsonWith } from './json-text.ts';

/** The JSON of a value, the same for equal values: keys are in order, and whole numbers have all their digits. */
export function canonicalText(value: JsonWith<bigint>): string {
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (isList(value)) return `[${value.map(canonicalText).join(',')}]`;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${entries.map(([name, item]) => `${JSON.stringify(name)}:${canonicalText(item)}`).join(',')}}`;
}

function isList(value: object): value is readonly JsonWith<bigint>[] {
  return Array.isArray(value);
}

/** Whether two values are equal, whatever the order of their keys. A missing value counts as null. */
export function isSame(a: JsonWith<bigint> | undefined, b: JsonWith<bigint> | undefined): boolean {
  return canonicalText(a ?? null) === canonicalText(b ?? null);
}
