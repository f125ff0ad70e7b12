import type { InEachLanguage } from './language.ts';
import type { Topic } from './topic.ts';
import type { Scenario } from '../scenario.ts';

/**
 * A group of related protocols and their scenarios: one section of the gallery. `scenarios.ts` in the family's folder
 * exports this.
 */
export type Family = {
  /** The prefix of the ids of the family's scenarios: `routing` for `routing-abilene`. */
  readonly id: string;
  /** The family's position in the gallery. */
  readonly order: number;
  readonly name: InEachLanguage;
  /** The question that the family answers, for readers who do not know its name. */
  readonly question: InEachLanguage;
  /** The names by which its scenarios are found. */
  readonly topics?: readonly Topic[];
  /**
   * The ids of scenarios that share a card of the gallery, the most instructive first, both among the cards and on each.
   * A scenario that is not listed has a card of its own after these.
   */
  readonly variants?: readonly (readonly string[])[];
  /** The scenarios, in the order of lists and menus. */
  readonly scenarios: readonly Scenario[];
};
