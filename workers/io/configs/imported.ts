/**
 * What every reader of this folder returns. A reader copies only the values that it understands, and of all else only
 * the names: so no password, key or address of a file reaches the scenario, and with it a link or a saved file.
 */
import type { JsonObject } from '../../core/util/json.ts';
import { RESERVED_NAMES } from '../text/validate.ts';

/** The name of something that is left out, or of a number that is cut down to a limit. */
export type Omission = string | { readonly name: string; readonly maximum: number };

export type Imported = {
  /** A scenario in the short form, without its texts. */
  readonly document: JsonObject;
  /** What the file says and the scenario does not. */
  readonly leftOut: readonly Omission[];
  /** What each part is was guessed, and a label can correct that. */
  readonly guessesRoles?: true;
};

/** A number within its limit. Going beyond it is noted in `leftOut`. */
export function limitTo(maximum: number, value: number, name: string, leftOut: Omission[]): number {
  if (value > maximum) leftOut.push({ name, maximum });
  return Math.min(value, maximum);
}

/** A name for a part or a node that none of the others has. Instances add `-1`, `-2` to it. */
export function freeName(wanted: string, taken: Set<string>): string {
  const plain =
    wanted
      .replace(/[^\p{L}\p{N}_-]+/gu, '_')
      .replace(/-(\d+)$/, '_$1')
      .slice(0, 60) || '_';
  let name = plain;
  for (let number = 2; taken.has(name) || RESERVED_NAMES.includes(name); number++) name = `${plain}_${number}`;
  taken.add(name);
  return name;
}

/** Null for anything but digits. */
export function wholeNumberOf(text: string | undefined): number | null {
  return text !== undefined && /^\d{1,15}$/.test(text) ? Number(text) : null;
}
