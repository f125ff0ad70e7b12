import type { JsonObject } from '../../util/json.ts';
import type { InEachLanguage } from './language.ts';

export type CodeLine = {
  /** The line's text, indented by leading spaces. A line without words is the same in all languages. */
  readonly code: string | InEachLanguage;
  /** The notes that this line writes: `KEY`, or `KEY:FORM` for one form, which then overrides `KEY`. */
  readonly notes?: readonly string[];
  /** The variables to show after this line has run: by name, a template with slots of the note. */
  readonly variables?: { readonly [name: string]: string };
  /** A slot that lists the steps of a calculation. The steps replace the note's text `KEY.why`. */
  readonly steps?: string;
};

/** One procedure or role of an algorithm. */
export type Listing = {
  readonly title: InEachLanguage;
  /** The listing is shown only while these settings, or arguments of the latest note, have these values. */
  readonly when?: JsonObject;
  readonly lines: readonly CodeLine[];
};

/** A protocol's algorithm. `pseudocode.ts` in the protocol's folder exports this as `pseudocode`. */
export type Pseudocode = {
  /** The defaults of the settings that select listings. */
  readonly defaults?: JsonObject;
  readonly listings: readonly Listing[];
  /** The notes that belong to no line. */
  readonly outside: readonly string[];
};
