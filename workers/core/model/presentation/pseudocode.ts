import type { JsonObject } from '../../util/json.ts';
import type { InEachLanguage } from './language.ts';

export type CodeLine = {
  /** The line's text, indented by leading spaces. A line without words is the same in all languages. */
  readonly code: string | InEachLanguage;
  /**
   * The keys of the notes (log messages) that the protocol writes when it runs this line. `KEY:FORM` matches only one
   * variant of a note, and takes precedence over a plain `KEY`.
   */
  readonly notes?: readonly string[];
  /**
   * The variables to display after this line has run: for each name, a template whose placeholders are filled from the
   * arguments of the line's note (log message).
   */
  readonly variables?: { readonly [name: string]: string };
  /**
   * The name of the argument, in this line's note (log message), that lists the steps of a calculation. The steps are
   * shown instead of the note's usual explanation (translation key `<key>.why`).
   */
  readonly steps?: string;
};

/** One procedure or role of an algorithm. */
export type Listing = {
  readonly title: InEachLanguage;
  /**
   * The listing is shown only while these settings, or arguments of the latest note (log message), have these values.
   */
  readonly when?: JsonObject;
  readonly lines: readonly CodeLine[];
};

/** A protocol's algorithm. `pseudocode.ts` in the protocol's folder exports this as `pseudocode`. */
export type Pseudocode = {
  /** The default values of the settings that the listings' `when` conditions test. */
  readonly defaults?: JsonObject;
  readonly listings: readonly Listing[];
  /** The keys of the protocol's notes (log messages) that correspond to no line of the pseudocode. */
  readonly outside: readonly string[];
};
