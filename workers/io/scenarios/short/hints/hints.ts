/** Collects the hints for a document, and where each corrected value stood in it. */
import type { NoteArgs } from '../../../../core/model/event.ts';
import { isSameJson } from '../../../../core/util/canonical.ts';
import { objectIn, type Json, type JsonObject } from '../../../../core/util/json.ts';
import type { ShortProblemKey } from '../../../text/short-error.ts';
import { pathName, Reader, type Path } from '../reader.ts';
import { writeOnOneLine } from '../write.ts';

/** A key with its value, as typed. */
export type Entry = { readonly key: string; readonly value: Json; readonly path: Path };

export const entriesOf = (object: Json | undefined, path: Path): Entry[] =>
  Object.entries(objectIn(object)).map(([key, value]) => ({ key, value, path: [...path, key] }));

/** Each key in quotes of its own, since it may need a line of its own. */
export const linesOf = (object: JsonObject): string[] =>
  Object.entries(object).map(([key, value]) => `“${key}: ${writeOnOneLine(value)}”`);

export class Hints {
  readonly reader = new Reader();
  readonly #origins = new Map<string, Path>();

  say(path: Path, key: ShortProblemKey, args: NoteArgs = {}): void {
    this.reader.reportKey(path, key, args);
  }

  /** Says what to write instead of an entry, unless it is written so. */
  replace({ key, value, path }: Entry, corrected: JsonObject): void {
    if (isSameJson({ [key]: value }, corrected)) return;
    const found = `${key}: ${typeof value === 'object' ? '…' : value}`;
    this.say(path, 'hint.replace', { found, lines: linesOf(corrected) });
  }

  moved(from: Path, to: Path): void {
    this.#origins.set(pathName(to), from);
  }

  /** The path in the typed document for one in the corrected document. */
  originOf(path: Path): Path {
    if (path.length === 0) return path;
    return this.#origins.get(pathName(path)) ?? [...this.originOf(path.slice(0, -1)), path.at(-1)!];
  }
}
