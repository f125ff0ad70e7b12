/**
 * The result of every reader in this folder. A reader copies only the values that it understands, and otherwise only
 * names: so no password, key or address in a file reaches the scenario, a link or a saved file.
 */
import type { JsonObject } from '../../core/util/json.ts';
import { RESERVED_NAMES } from '../text/validate.ts';

/** An ignored setting with its owner, or a number that was clamped to a limit. */
export type Omission =
  | { readonly name: string; readonly owner?: string }
  | { readonly name: string; readonly maximum: number };

export type Imported = {
  /** A scenario in the short form, without its texts. */
  readonly document: JsonObject;
  /** The file's settings that the scenario lacks. */
  readonly leftOut: readonly Omission[];
  /** The files of a folder, or of several, that were not read. */
  readonly skipped?: readonly string[];
  /** The parts' kinds were guessed, and a label can correct them. */
  readonly guessesRoles?: true;
  /** The parts and their arrows were guessed from a drawing, and the page offers to correct them. */
  readonly drawn?: true;
  /** The balancers that model a Kubernetes Service, or an upstream inside a proxy. */
  readonly selectors?: readonly string[];
  /** The proxies before different programs, whose shares of the requests are assumed. */
  readonly proxies?: readonly string[];
};

/** Clamps a number to its limit, and records any clamping in `leftOut`. */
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

export const firstOf = (names: readonly string[], most: number): readonly string[] =>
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
