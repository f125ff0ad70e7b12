/** The page's request to compare two runs, and its result. */
import type { ConditionPeriod } from '../model/condition.ts';
import type { InEachLanguage } from '../model/presentation/language.ts';
import type { RunDifference } from '../model/presentation/answer.ts';
import type { Scenario } from '../model/scenario.ts';
import type { BranchId } from './branch.ts';
import type { RunId } from './run.ts';

/** The baseline with which a branch is compared. */
export type Compared =
  /** The same run without the last action. `before`: the earlier scenario, if a change of settings reopened the run. */
  | { readonly kind: 'without'; readonly before?: Scenario }
  | { readonly kind: 'beside'; readonly run: RunId; readonly branch: BranchId };

export type BranchAnswer = RunDifference & {
  /** The branch of the same run that lacks the change; null if the comparison is with another run. */
  readonly without: BranchId | null;
  /** The change is the one that the scenario's question is about. */
  readonly isSuggested: boolean;
};

/** What one part's share of an action does alone. `harmed`: how many more units fail, are late or are overdue. */
export type PartAlone = {
  readonly target: string;
  readonly harmed: number;
  readonly units: readonly { readonly count: number; readonly name: InEachLanguage }[];
  /** Those that the run without the action lacks. */
  readonly conditions: readonly ConditionPeriod[];
};
