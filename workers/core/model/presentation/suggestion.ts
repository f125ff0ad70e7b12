/** What a scenario's "try" sentence asks for, as data: the page has a button that does it. */
import type { JsonObject } from '../../util/json.ts';
import type { Nanoseconds } from '../time.ts';
import type { NodeId } from '../topology.ts';
import type { Fact, LessonAction, LessonText, SoughtMoment } from './lesson.ts';

/** The pages of the drawer, and the two searches, that a suggestion can open. */
export const suggestedViews = [
  'metrics',
  'checks',
  'events',
  'logs',
  'charts',
  'spacetime',
  'hunt',
  'explore',
] as const;

/** Like wording, a suggestion has no effect on the scenario's own run, and needs no new revision. */
export type Suggestion = {
  /** The text of the button. Default: the action in words. */
  readonly label?: LessonText;
  /** Of two runs side by side, the only one that changes. Default: both change, and A is judged. */
  readonly in?: 'A' | 'B';
  /** As `--set`, `--bug` and `--seed`: the run begins again. */
  readonly set?: JsonObject;
  readonly bugs?: readonly string[];
  readonly seed?: number;
  /** The ids of the scenario's own interventions that are taken out. */
  readonly without?: readonly string[];
  /** Where `do` is done, and the playhead goes. Default: the playhead, but not before the scenario's opening. */
  readonly at?: Nanoseconds | SoughtMoment;
  readonly do?: readonly LessonAction[];
  readonly select?: NodeId;
  readonly open?: (typeof suggestedViews)[number];
  /**
   * What holds at the end of the run: facts as in a lesson, and expectations as in `Scenario.expect`. The bound of an
   * expectation may be `before` or `2 * before`: the figure of the run without the suggestion.
   */
  readonly expect?: readonly (string | Fact)[];
};

export function beginsAgain({ set, bugs, seed }: Suggestion): boolean {
  return set !== undefined || bugs !== undefined || seed !== undefined;
}

/** False for a suggestion that only shows something of the run. */
export function changesRun(suggestion: Suggestion): boolean {
  return beginsAgain(suggestion) || suggestion.do !== undefined || suggestion.without !== undefined;
}
