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
  /** The topics under which users can find the family's scenarios. */
  readonly topics?: readonly Topic[];
  /**
   * Groups of scenario ids; each group shares one card in the gallery. Groups, and the ids within a group, are ordered
   * with the most instructive first. A scenario in no group gets its own card after the groups.
   */
  readonly variants?: readonly (readonly string[])[];
  /** The scenarios, in the order of lists and menus. */
  readonly scenarios: readonly Scenario[];
};
