/** The differences between the states before and after a step, for the caption and the inspector. */
import { isObject, type Json } from '../../../core/util/json.ts';
import { lookUp } from '../../../core/util/names.ts';

export type Change = { readonly field: string; readonly was: string; readonly now: string };

const TEXT_MAX = 80;
const SAID_MAX = 4;

/** How many characters of their common prefix two long texts show before their first difference. */
const CONTEXT = 20;

function wholeTextOf(value: Json): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

export function textOf(value: Json): string {
  const text = wholeTextOf(value);
  if (text.length <= TEXT_MAX) return text;
  // Half a name would read as another name, so a list is cut after an item.
  const lastItem = text.lastIndexOf(', ', TEXT_MAX);
  return `${text.slice(0, lastItem > TEXT_MAX / 2 ? lastItem + 2 : TEXT_MAX)}…`;
}

/** Two long values that begin alike are cut at the front, or both would read the same. */
function differenceOf(was: string, now: string): Omit<Change, 'field'> {
  let same = 0;
  while (same < was.length && was[same] === now[same]) same++;
  const shown = (text: string): string => textOf(same < TEXT_MAX ? text : `…${text.slice(same - CONTEXT)}`);
  return { was: shown(was), now: shown(now) };
}

/** A state that is not an object counts as one field. */
export function fieldsOf(state: Json): readonly (readonly [string, Json])[] {
  return isObject(state) ? Object.entries(state) : [['state', state]];
}

export function changesOf(before: Json, after: Json): readonly Change[] {
  const changes: Change[] = [];
  for (const [field, value] of fieldsOf(after)) {
    const old = isObject(before) ? (Object.hasOwn(before, field) ? before[field]! : undefined) : before;
    // The sandbox returns copies even of unchanged values.
    if (old === value || (typeof value === 'object' && JSON.stringify(old) === JSON.stringify(value))) continue;
    changes.push({ field, ...differenceOf(old === undefined ? '–' : wholeTextOf(old), wholeTextOf(value)) });
  }
  return changes;
}

/** A value without the quotation marks of JSON. */
function plainTextOf(value: Json | undefined): string {
  if (value === undefined) return '–';
  if (Array.isArray(value)) return `[${value.map(plainTextOf).join(', ')}]`;
  if (!isObject(value)) return wholeTextOf(value) || '""';
  return `{${Object.entries(value)
    .map(([key, each]) => `${key}: ${plainTextOf(each)}`)
    .join(', ')}}`;
}

/** The new items of a list that is too long to be shown whole and has only gained some; otherwise null. */
function gainsOf(was: Json | undefined, now: Json | undefined): Json[] | null {
  if (!Array.isArray(was) || !Array.isArray(now) || plainTextOf(now).length <= TEXT_MAX) return null;
  const gains: Json[] = [];
  let kept = 0;
  for (const item of now) {
    if (JSON.stringify(item) === JSON.stringify(was[kept])) kept++;
    else gains.push(item);
  }
  return kept === was.length ? gains : null;
}

/** The innermost values that differ, each under its path: `distance.x: 4 → 6`. */
function* differencesOf(was: Json | undefined, now: Json | undefined, path: readonly string[]): Generator<string> {
  if (isObject(was) && isObject(now)) {
    for (const key of new Set([...Object.keys(now), ...Object.keys(was)])) {
      yield* differencesOf(lookUp(was, key), lookUp(now, key), [...path, key]);
    }
  } else if (JSON.stringify(was) !== JSON.stringify(now)) {
    const name = textOf(path.join('.')) || 'state';
    const gains = gainsOf(was, now);
    const shown = differenceOf(plainTextOf(was), plainTextOf(now));
    yield gains ? `${name}: + ${textOf(plainTextOf(gains))}` : `${name}: ${shown.was} → ${shown.now}`;
  }
}

/** The first changes of a step in one line, for the caption. */
export function describeChanges(before: Json, after: Json): string {
  const said: string[] = [];
  for (const difference of differencesOf(before, after, [])) {
    if (said.length === SAID_MAX) return `${said.join('; ')}; …`;
    said.push(difference);
  }
  return said.join('; ');
}

/** Kept outside the state, which belongs to the algorithm alone. A replay computes the same changes again. */
const lastChanges = new WeakMap<object, readonly Change[]>();

export function rememberChange(state: Json, changes: readonly Change[]): void {
  if (changes.length > 0 && isObject(state)) lastChanges.set(state, changes);
}

/** The changes that have led to a state. */
export function changesTo(state: Json): readonly Change[] {
  return (isObject(state) && lastChanges.get(state)) || [];
}
