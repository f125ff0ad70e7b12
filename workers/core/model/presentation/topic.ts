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
  /** The gallery shows the topic's name once its protocol family is chosen. */
  readonly listed?: true;
};
