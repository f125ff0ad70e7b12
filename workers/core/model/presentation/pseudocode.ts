import type { JsonObject } from '../../util/json.ts';
import type { NoteKey } from '../note.ts';
import type { InEachLanguage } from './language.ts';

export type CodeLine = {
  /** The line's text, indented by leading spaces. A line without words is the same in all languages. */
  readonly code: string | InEachLanguage;
  /**
   * The keys of the notes that the protocol writes when it runs this line. `KEY:FORM` matches only one variant of a
   * note, and takes precedence over a plain `KEY`.
   */
  readonly notes?: readonly (NoteKey | `${NoteKey}:${string}`)[];
  /**
   * The variables to display after this line has run, by name. Each value is a text template, filled in with the
   * arguments of the note that the line writes.
   */
  readonly variables?: { readonly [name: string]: string };
  /**
   * Names an argument of this line's note that holds the steps of a calculation. The page shows these steps in place of
   * the usual explanation (translation key `<key>.why`).
   */
  readonly steps?: string;
  /** The listing's formula with the note's slots. A slot without a value stands for infinity. */
  readonly worked?: string;
  /** A condition for showing this line, like that of a listing. */
  readonly when?: JsonObject;
};

/** One procedure or role of an algorithm. */
export type Listing = {
  readonly title: InEachLanguage;
  /** The rule at its core, which the view on the stage shows above it. */
  readonly formula?: string;
  /**
   * A condition for showing this listing: each named setting, or argument of the latest note, must have the given
   * value.
   */
  readonly when?: JsonObject;
  readonly lines: readonly CodeLine[];
};

/** A protocol's algorithm. `pseudocode.ts` in the protocol's folder exports this as `pseudocode`. */
export type Pseudocode = {
  /** The default values of the settings that the `when` conditions test. */
  readonly defaults?: JsonObject;
  readonly listings: readonly Listing[];
};
