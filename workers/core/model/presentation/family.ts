import type { InEachLanguage } from './language.ts';
import type { Scenario } from '../scenario.ts';

/** Algorithms that are learnt together, as the gallery shows them. `scenarios.ts` of a family's folder exports it. */
export type Family = {
  /** The ids of its scenarios begin with it: `routing-abilene`. */
  readonly id: string;
  /** Families are learnt in this order. */
  readonly order: number;
  readonly name: InEachLanguage;
  /** What somebody asks who does not know its name yet. */
  readonly question: InEachLanguage;
  /** In the order of the gallery. */
  readonly scenarios: readonly Scenario[];
};
