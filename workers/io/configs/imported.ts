/**
 * What every reader of this folder returns. A reader copies only the values that it understands, and of all else only
 * the names: so no password, key or address of a file reaches the scenario, and with it a link or a saved file.
 */
import type { JsonObject } from '../../core/util/json.ts';
import { RESERVED_NAMES } from '../text/validate.ts';

/** Something that is left out, with what it belongs to, or a number that is cut down to a limit. */
export type Omission =
  | { readonly name: string; readonly owner?: string }
  | { readonly name: string; readonly maximum: number };

export type Imported = {
  /** A scenario in the short form, without its texts. */
  readonly document: JsonObject;
  /** What the file says and the scenario does not. */
  readonly leftOut: readonly Omission[];
  /** What each part is was guessed, and a label can correct that. */
  readonly guessesRoles?: true;
  /** The balancers that stand for a Service of Kubernetes. */
  readonly selectors?: readonly string[];
};

/** A number within its limit. Going beyond it is noted in `leftOut`. */
export function limitTo(maximum: number, value: number, name: string, leftOut: Omission[]): number {
  if (value > maximum) leftOut.push({ name, maximum });
  return Math.min(value, maximum);
}

/** The longest time in a part's settings, in seconds. */
export const SECONDS_MAX = 3600;

/** A name for a part or a node that none of the others has. Instances add `-1`, `-2` to it, and a control plane `-control`. */
export function freeName(wanted: string, taken: Set<string>): string {
  const plain =
    wanted
      .replace(/[^\p{L}\p{N}_-]+/gu, '_')
      .replace(/-(\d+|control)$/, '_$1')
      .slice(0, 60) || '_';
  let name = plain;
  for (let number = 2; taken.has(name) || RESERVED_NAMES.includes(name); number++) name = `${plain}_${number}`;
  taken.add(name);
  return name;
}

const NAMES_MAX = 500;
const OWNERS_MAX = 12;
const NAME_LENGTH_MAX = 100;

export const shortened = (name: string): string => name.slice(0, NAME_LENGTH_MAX);

const firstOf = (names: readonly string[], most: number): readonly string[] =>
  names.length > most ? [...names.slice(0, most), `… +${names.length - most}`] : names;

/** Each name once, with its owners: `resources (web, api)`. */
export function listNames(leftOut: readonly Omission[]): readonly string[] {
  const owners = new Map<string, Set<string>>();
  for (const one of leftOut) {
    if ('maximum' in one) continue;
    const known = owners.get(shortened(one.name)) ?? new Set<string>();
    owners.set(shortened(one.name), one.owner ? known.add(shortened(one.owner)) : known);
  }
  const names = [...owners].map(([name, of]) =>
    of.size === 0 ? name : `${name} (${firstOf([...of], OWNERS_MAX).join(', ')})`,
  );
  return firstOf(names, NAMES_MAX);
}
