/** The action behind a scenario's question (`text.try`), which a button carries out, and the answer to that question. */
import type { JsonObject } from '../../util/json.ts';
import type { Intervention } from '../intervention.ts';
import type { Nanoseconds } from '../time.ts';
import type { NodeId } from '../topology.ts';
import type { AnswerFigure } from './answer.ts';
import type { NamedSteps } from './key-steps.ts';
import type { Fact, LessonAction, LessonText, SoughtMoment } from './lesson.ts';

/**
 * What a scenario's suggested experiment can open: a tab of the page's drawer, or a search for invariant violations by
 * random faults (`hunt`) or by model checking (`explore`).
 */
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
export type Suggestion = NamedSteps & {
  /** The label of the button. Default: a description generated from the action. */
  readonly label?: LessonText;
  /**
   * If two runs, A and B, are shown side by side: the run to which the suggested experiment applies. Default: it
   * applies to both.
   */
  readonly in?: 'A' | 'B';
  /** Overrides as with `--set`, `--bug` and `--seed`. Any of them restarts the run from time 0. */
  readonly set?: JsonObject;
  readonly bugs?: readonly string[];
  readonly seed?: number;
  /** The ids of the scenario's scripted interventions to remove. */
  readonly without?: readonly string[];
  /**
   * When the actions in `do` are applied; the playhead moves there too. Default: the playhead's time, but not before
   * the time at which the scenario opens.
   */
  readonly at?: Nanoseconds | SoughtMoment;
  readonly do?: readonly LessonAction[];
  /** What follows some time `after` the actions, such as the end of a fault. */
  readonly later?: readonly { readonly after: Nanoseconds; readonly do: Intervention }[];
  /** The answer is read at most this long after its figures begin to count. Default: at the end of the run. */
  readonly within?: Nanoseconds;
  readonly select?: NodeId;
  readonly open?: (typeof suggestedViews)[number];
  /**
   * What must hold at the end of the changed run: conditions as in a lesson, or assertions such as `delayP99Ms < 300`.
   * An assertion's bound may be `before` or `2 * before`, where `before` is the value in the unchanged run.
   */
  readonly expect?: readonly (string | Fact)[];
  /** The question compares the two runs shown side by side: A counts as the unchanged run, and B as the changed one. */
  readonly compares?: true;
  /** One sentence that answers the question. It is shown only if `expect` holds and each of its slots has a value. */
  readonly answer?: LessonText;
  /** Further figures that `answer` and `expect` may name. Those with a label are listed beneath the answer. */
  readonly figures?: readonly AnswerFigure[];
};

export function beginsAgain({ set, bugs, seed }: Suggestion): boolean {
  return set !== undefined || bugs !== undefined || seed !== undefined;
}

/** Whether a suggestion changes the run; false if the suggestion only opens a view or moves the playhead. */
export function changesRun(suggestion: Suggestion): boolean {
  return beginsAgain(suggestion) || suggestion.do !== undefined || suggestion.without !== undefined;
}

/**
 * The latest time at which the answer is read. Before its opening a run has not settled, and may take longer to react.
 * @param from the time from which the answer's figures count
 */
export function answerLimit({ within = Infinity }: Suggestion, from: Nanoseconds, opening: Nanoseconds): Nanoseconds {
  return from < opening ? Infinity : from + within;
}
