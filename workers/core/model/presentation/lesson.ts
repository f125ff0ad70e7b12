/** Lessons: notes, questions and tasks at moments of a run. A lesson is data; `workers/analysis/lessons/` judges it. */
import type { Json, JsonObject } from '../../util/json.ts';
import type { Address, AddressedIntervention, Intervention } from '../intervention.ts';
import type { Source } from '../scenario.ts';
import type { Nanoseconds } from '../time.ts';
import type { LinkId, NodeId } from '../topology.ts';
import type { InEachLanguage } from './language.ts';

export const STEPS_MAX = 100;
export const CHOICES_MAX = 8;
/** The most conditions of one goal, and the most permissions of one task. */
export const CONDITIONS_MAX = 20;
export const LESSON_TEXT_MAX = 1_000;

/** Plain text, never markup. `{slot}` is replaced where the note of the step's moment has that slot. */
export type LessonText = string | InEachLanguage;

/** A range of numbers that includes both ends. */
export type Bounds = { readonly from?: number; readonly to?: number };

/** Selects notes by their key, and by the values of some of their slots. */
export type NotePattern = { readonly note: string; readonly slots?: { readonly [slot: string]: Json } };

/** A condition on a run at one moment. An omitted `node` means the node of the moment's event. */
export type Fact =
  | { readonly kind: 'link'; readonly link: LinkId; readonly cut: boolean }
  | { readonly kind: 'node'; readonly node: NodeId; readonly up: boolean }
  /** The node has this role (`View.role`). */
  | { readonly kind: 'role'; readonly role: string; readonly node?: NodeId }
  /** The number of running nodes with this role. */
  | ({ readonly kind: 'roles'; readonly role: string } & Bounds)
  /** A value in `View.numbers`. */
  | ({ readonly kind: 'number'; readonly name: string; readonly node?: NodeId } & Bounds)
  /** A message of this kind is in flight, on `link` if given. */
  | { readonly kind: 'underway'; readonly message: string; readonly link?: LinkId }
  /** The number of such notes since the step began. */
  | ({ readonly kind: 'notes' } & NotePattern & Bounds)
  /** A figure of the headline, or a metric, over the whole run so far. */
  | ({ readonly kind: 'metric'; readonly name: string } & Bounds)
  /** Whether this invariant has been violated so far; without a name, any invariant. */
  | { readonly kind: 'check'; readonly invariant?: string; readonly violated: boolean };

/** A moment given by conditions: the first event after the previous step at which all the conditions hold. */
export type SoughtMoment = Partial<NotePattern> & {
  /** The earliest time of the event. */
  readonly time?: Nanoseconds;
  readonly facts?: readonly Fact[];
  /** A delay after the event, so that the playhead stops while a message is in flight. */
  readonly after?: Nanoseconds;
};

/** A moment of a run: a fixed position, or conditions. */
export type LessonMoment = { readonly at: Address } | SoughtMoment;

/**
 * An intervention at a step's moment. A packet is selected by its message, because an author cannot know the packet's
 * id.
 */
export type LessonAction = Intervention | { readonly kind: 'drop-message'; readonly message: string };

/** A choice is right if it is marked `correct`, or if its `facts` hold when the answer is revealed. */
export type Choice = { readonly says: LessonText; readonly correct?: true; readonly facts?: readonly Fact[] };

export type Question = {
  readonly choices: readonly Choice[];
  /** How far the run plays to show the answer. */
  readonly reveal: LessonMoment;
  /** Shown with the answer. May use the slots of the note of `reveal`. */
  readonly explains?: LessonText;
};

/**
 * One thing that a learner may do in a task. A partition counts as one `cut` for each link, and healing as one
 * `restore` for each.
 */
export type Permission =
  | { readonly kind: 'action'; readonly action: Intervention['kind']; readonly max?: number }
  /** A setting by its name for `--set`. */
  | { readonly kind: 'setting'; readonly name: string; readonly max?: number }
  | { readonly kind: 'code' };

export type Task = {
  /**
   * The task is solved as soon as all these facts hold. If later events could make a fact false again, the goal is
   * judged at the deadline.
   */
  readonly goal: readonly Fact[];
  /** Default: the horizon, or half a horizon after the step if that is later. */
  readonly deadline?: Nanoseconds;
  /** Default: any intervention, but no setting and no code. */
  readonly allow?: readonly Permission[];
  /** Values of settings that solve the task. */
  readonly solution?: JsonObject;
};

/** One step of a lesson: a note, a question or a task. */
export type LessonStep = {
  readonly says: LessonText;
  /** The step's moment. Default: the end of the previous step. */
  readonly when?: LessonMoment;
  /**
   * The lesson's interventions at this moment. In a task they are the solution, and are left out of the learner's run.
   */
  readonly do?: readonly LessonAction[];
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

/** What a learner has done in a task, on top of the run that the task begins with. */
export type Attempt = {
  readonly interventions: readonly AddressedIntervention[];
  readonly set?: JsonObject;
  readonly code?: string;
};

/** A learner's answer to one step. Grading judges the answer again. */
export type Response = {
  readonly step: number;
  readonly choice?: number;
  /** The last attempt that has reached the goal on the page. */
  readonly attempt?: Attempt;
  /** The last attempt, while none has reached the goal. */
  readonly failedAttempt?: Attempt;
};

export type LessonProgress = {
  /** The index of the current step. */
  readonly step: number;
  readonly responses: readonly Response[];
  /** The last step has been shown. */
  readonly finished?: true;
  readonly learner?: string;
  /** Set while the author edits or previews the lesson. */
  readonly mode?: 'edit' | 'preview';
  /**
   * The lesson's original scenario in the short form. The recording itself has only the version that the learner edited
   * last.
   */
  readonly source?: Source;
};

export function textInLanguage(language: keyof InEachLanguage, text: LessonText): string {
  return typeof text === 'string' ? text : text[language];
}

export function isWithinBounds(value: number | null | undefined, { from = -Infinity, to = Infinity }: Bounds): boolean {
  return typeof value === 'number' && value >= from && value <= to;
}
