/** What a step has changed in a state, for the caption and the inspector. */
import { isObject, type Json } from '../../../core/util/json.ts';

export type Change = { readonly field: string; readonly was: string; readonly now: string };

const TEXT_MAX = 80;

/** How much of their common beginning two long texts show before their first difference. */
const CONTEXT = 20;

function wholeTextOf(value: Json): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

export function textOf(value: Json): string {
  const text = wholeTextOf(value);
  return text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text;
}

/** Two long values that begin alike are cut at the front, or both would read the same. */
function differenceOf(was: string, now: string): Omit<Change, 'field'> {
  let same = 0;
  while (same < was.length && was[same] === now[same]) same++;
  const shown = (text: string): string => textOf(same < TEXT_MAX ? text : `…${text.slice(same - CONTEXT)}`);
  return { was: shown(was), now: shown(now) };
}

/** A state that is no object is one field. */
export function fieldsOf(state: Json): readonly (readonly [string, Json])[] {
  return isObject(state) ? Object.entries(state) : [['state', state]];
}

export function changesOf(before: Json, after: Json): readonly Change[] {
  const changes: Change[] = [];
  for (const [field, value] of fieldsOf(after)) {
    const old = isObject(before) ? (Object.hasOwn(before, field) ? before[field]! : undefined) : before;
    // The sandbox gives back copies of what has stayed the same.
    if (old === value || (typeof value === 'object' && JSON.stringify(old) === JSON.stringify(value))) continue;
    changes.push({ field, ...differenceOf(old === undefined ? '–' : wholeTextOf(old), wholeTextOf(value)) });
  }
  return changes;
}

/** Beside the state, which is the algorithm's own and holds nothing of ours. A replay computes the same again. */
const lastChanges = new WeakMap<object, readonly Change[]>();

export function rememberChange(state: Json, changes: readonly Change[]): void {
  if (changes.length > 0 && isObject(state)) lastChanges.set(state, changes);
}

/** The changes that have led to a state. */
export function changesTo(state: Json): readonly Change[] {
  return (isObject(state) && lastChanges.get(state)) || [];
}
