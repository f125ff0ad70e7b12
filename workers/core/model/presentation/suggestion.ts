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

/**
 * A suggested experiment. It does not affect the scenario's own run, so changing it needs no new revision of the
 * scenario.
 */
export type Suggestion = {
  /** The text of the button. Default: the action in words. */
  readonly label?: LessonText;
  /**
   * With two runs side by side: the only run that is changed. Default: both runs are changed, and `expect` is checked
   * on run A.
   */
  readonly in?: 'A' | 'B';
  /** Overrides like `--set`, `--bug` and `--seed`, with which the run starts again. */
  readonly set?: JsonObject;
  readonly bugs?: readonly string[];
  readonly seed?: number;
  /** The ids of the scenario's own interventions that are taken out. */
  readonly without?: readonly string[];
  /**
   * The moment at which the actions in `do` are applied, and to which the playhead moves. Default: the playhead, but
   * not before the scenario's opening time.
   */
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

/** Whether a suggestion changes the run; false if the suggestion only opens a view or moves the playhead. */
export function changesRun(suggestion: Suggestion): boolean {
  return beginsAgain(suggestion) || suggestion.do !== undefined || suggestion.without !== undefined;
}
