import type { InEachLanguage } from './language.ts';

/** A topic that users search the gallery for. Several protocol families may have a topic of the same name. */
export type Topic = {
  readonly name: InEachLanguage;
  /**
   * Other search terms for the topic, comma-separated and in both languages: abbreviations, synonyms, products,
   * symptoms.
   */
  readonly aliases: string;
  /** The ids of the topic's scenarios, the introductory one first. */
  readonly scenarios: readonly string[];
  /** The topic also lists, after `scenarios`, the family's other scenarios that run this protocol. */
  readonly protocol?: string;
  /** The gallery shows the topic's name in the section of its protocol family. */
  readonly listed?: true;
  /** If the topic is on the gallery's learning path for beginners: its position there, and a one-line summary. */
  readonly step?: { readonly number: number; readonly gist: InEachLanguage };
};
