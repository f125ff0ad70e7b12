import type { InEachLanguage } from './language.ts';

/** A subject that people look for by name. Families may have topics of the same name. */
export type Topic = {
  readonly name: InEachLanguage;
  /** Abbreviations, synonyms, products and symptoms, in both languages, separated by commas. */
  readonly aliases: string;
  /** The ids of its scenarios, the introductory one first. */
  readonly scenarios: readonly string[];
  /** The topic also lists, after `scenarios`, the family's other scenarios that run this protocol. */
  readonly protocol?: string;
  /** The gallery lists the topic under its family. */
  readonly listed?: true;
  /** The topic's position on the gallery's path for beginners, and a one-line summary. */
  readonly step?: { readonly number: number; readonly gist: InEachLanguage };
};
