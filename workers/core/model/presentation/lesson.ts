/**
 * A lesson is a series of explanations, questions and tasks, each tied to a point in a run. A lesson is plain data;
 * `workers/analysis/lessons/` runs and grades it.
 */
import type { Json, JsonObject } from '../../util/json.ts';
import type { Address, AddressedIntervention, Intervention } from '../intervention.ts';
import type { Source } from '../scenario.ts';
import type { Nanoseconds } from '../time.ts';
import type { LinkId, NodeId } from '../topology.ts';
import type { InEachLanguage } from './language.ts';
import type { StageView } from './stage-view.ts';

export const STEPS_MAX = 100;
export const CHOICES_MAX = 8;
/** The maximum number of entries in a task's `goal`, and in its `allow` list. */
export const CONDITIONS_MAX = 20;
export const LESSON_TEXT_MAX = 1_000;

/**
 * Plain text, never markup. If the step starts at a note, `{name}` is replaced by that note's argument of the same
 * name.
 */
export type LessonText = string | InEachLanguage;

/** A range of numbers that includes both ends. */
export type Bounds = { readonly from?: number; readonly to?: number };

/** Matches notes by their key (`note`), and optionally by the values of arguments (`slots`). */
export type NotePattern = { readonly note: string; readonly slots?: { readonly [slot: string]: Json } };

/** A condition on the state of a run at one event. If `node` is omitted, it is the node at which the event happens. */
export type Fact =
  | { readonly kind: 'link'; readonly link: LinkId; readonly cut: boolean }
  | { readonly kind: 'node'; readonly node: NodeId; readonly up: boolean }
  /** The node has this role (`ProcessView.role`). */
  | { readonly kind: 'role'; readonly role: string; readonly node?: NodeId }
  /** The number of running nodes with this role is within the bounds. */
  | ({ readonly kind: 'roles'; readonly role: string } & Bounds)
  /** A number that the node reports under `name` (in `ProcessView.numbers`) is within the bounds. */
  | ({ readonly kind: 'number'; readonly name: string; readonly node?: NodeId } & Bounds)
  /** A message of this kind is in flight, on `link` if given. */
  | { readonly kind: 'underway'; readonly message: string; readonly link?: LinkId }
  /** The number of matching notes since the step began is within the bounds. */
  | ({ readonly kind: 'notes' } & NotePattern & Bounds)
  /** A metric such as `reliability`, measured over the whole run so far, is within the bounds. */
  | ({ readonly kind: 'metric'; readonly name: string } & Bounds)
  /** Whether this invariant has been violated so far; without a name, any invariant. */
  | { readonly kind: 'check'; readonly invariant?: string; readonly violated: boolean };

/** A point in a run, found by search: the first event after the previous lesson step at which all conditions hold. */
export type SoughtMoment = Partial<NotePattern> & {
  /** The search only matches events at or after this time. */
  readonly time?: Nanoseconds;
  readonly facts?: readonly Fact[];
  /** A delay added to the time of the matching event, for example to stop the playhead while a message is in flight. */
  readonly after?: Nanoseconds;
};

/** A point in a run: a fixed position, or conditions to search for. */
export type LessonMoment = { readonly at: Address } | SoughtMoment;

/**
 * An intervention that a lesson step applies. `drop-message` picks a packet by its kind of message, because the
 * lesson's author cannot know packet ids.
 */
export type LessonAction = Intervention | { readonly kind: 'drop-message'; readonly message: string };

/** A choice is right if it is marked `correct`, or if its `facts` hold when the answer is revealed. */
export type Choice = { readonly says: LessonText; readonly correct?: true; readonly facts?: readonly Fact[] };

export type Question = {
  readonly choices: readonly Choice[];
  /** The point up to which the run plays to reveal the answer. */
  readonly reveal: LessonMoment;
  /** The explanation shown with the answer. Its placeholders are filled from the note that `reveal` matches. */
  readonly explains?: LessonText;
};

/**
 * One thing that a learner may do in a task. A partition counts as one `cut` for each link, and healing as one
 * `restore` for each.
 */
export type Permission =
  | { readonly kind: 'action'; readonly action: Intervention['kind']; readonly max?: number }
  /** Permission to change a setting, named as for `--set`. */
  | { readonly kind: 'setting'; readonly name: string; readonly max?: number }
  | { readonly kind: 'code' };

export type Task = {
  /**
   * The task is solved as soon as all these facts hold. If later events could make a fact false again, the goal is
   * judged at the deadline.
   */
  readonly goal: readonly Fact[];
  /**
   * For each fact of the goal, the learner's hint if it is the first that does not hold. For a fact about notes,
   * `{count}` is their number.
   */
  readonly missed?: readonly LessonText[];
  /**
   * The time by which the goal must be reached. Default: the scenario's end time, or the step's time plus half the
   * scenario's duration if that is later.
   */
  readonly deadline?: Nanoseconds;
  /** What the learner may do to solve the task. Default: any intervention, but no change of settings or code. */
  readonly allow?: readonly Permission[];
  /** The model solution: values of settings that solve the task. */
  readonly solution?: JsonObject;
};

/** One step of a lesson: an explanation, a question or a task. */
export type LessonStep = {
  readonly says: LessonText;
  /** The point in the run at which the step is shown. Default: where the previous step ended. */
  readonly when?: LessonMoment;
  /**
   * The interventions that the lesson applies at this step. In a task they are the model solution, and are left out of
   * the learner's run.
   */
  readonly do?: readonly LessonAction[];
  /** The view on the stage from this step on. Default: the scenario's. */
  readonly view?: StageView;
  readonly question?: Question;
  readonly task?: Task;
};

export type Lesson = {
  readonly title: LessonText;
  /** All interventions of the lesson's run, with the solutions of its tasks. Default: the scenario's. */
  readonly interventions?: readonly AddressedIntervention[];
  readonly steps: readonly LessonStep[];
};

/** A lesson of the built-in course, which `workers/protocols/course.ts` lists. */
export type CourseLesson = Lesson & { readonly id: string; readonly scenario: string; readonly title: InEachLanguage };

/** A learner's changes to the run in one attempt at a task: added interventions, changed settings and edited code. */
export type Attempt = {
  readonly interventions: readonly AddressedIntervention[];
  readonly set?: JsonObject;
  readonly code?: string;
};

/** A learner's answer to one step. No result is stored: grading checks the answer again. */
export type Response = {
  readonly step: number;
  readonly choice?: number;
  /** The learner's latest attempt that reached the task's goal in the browser. */
  readonly attempt?: Attempt;
  /** The learner's latest attempt, kept only as long as no attempt has reached the goal. */
  readonly failedAttempt?: Attempt;
};

export type LessonProgress = {
  /** The index of the current step. */
  readonly step: number;
  readonly responses: readonly Response[];
  /** The learner has reached the lesson's last step. */
  readonly finished?: true;
  /** The points of the responses, for the lesson's card. Grading works them out anew. */
  readonly score?: { readonly points: number; readonly maximum: number };
  readonly learner?: string;
  /** Set while the author edits or previews the lesson. */
  readonly mode?: 'edit' | 'preview';
  /**
   * The source document of the scenario as the lesson's author wrote it. Saved with the learner's progress, because the
   * recording itself has only the learner's last edited version.
   */
  readonly source?: Source;
};

export function textInLanguage(language: keyof InEachLanguage, text: LessonText): string {
  return typeof text === 'string' ? text : text[language];
}

export function isWithinBounds(value: number | null | undefined, { from = -Infinity, to = Infinity }: Bounds): boolean {
  return typeof value === 'number' && value >= from && value <= to;
}
