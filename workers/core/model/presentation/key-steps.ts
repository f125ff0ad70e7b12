/** What protocols and scenarios say about key steps. All of it is wording, and changes no run. */
import type { NoteArgs } from '../event.ts';
import type { LessonText, SoughtMoment } from './lesson.ts';
import type { Tracers } from './tracer.ts';

export const KEY_STEPS_MAX = 7;

/**
 * `{slot}` is an argument of the step's note. `{slot+}` makes one step of the notes that agree in all plain slots, and
 * lists their different values; `{slot*}` lists every value in turn. `{slot+:votes|vote}` is a singular or a plural.
 */
export type StepWording = { readonly says: LessonText; readonly why?: LessonText; readonly label?: StepLabel };

/** What happens inside the acting node, in a few words with slots. */
export type StepLabel = readonly [formula: string] | readonly [en: string, zh: string];
export type StepLabels = {
  readonly [note: string]: StepLabel | ((args: NoteArgs, protocol: string | null) => StepLabel | undefined);
};

/** A step that a scenario names: the first such moment after the previous step of the same run. */
export type NamedStep = Omit<SoughtMoment, 'after'> &
  Partial<StepWording> & {
    /** The run of a pair. Default: the step is the same in both. */
    readonly in?: 'A' | 'B';
    /** The step consists of exactly this many notes. */
    readonly count?: number;
  };

export type NamedSteps = {
  /** The key steps of the run with the suggestion. */
  readonly steps?: readonly NamedStep[];
  /** The key steps of the run as it opens. */
  readonly stepsBefore?: readonly NamedStep[];
};

/** Where the picture shows the answer. Default: at the end of the run if the answer quotes a count. */
export type AnswerMoment = 'last-step' | 'end';

/** What `key-steps.ts` in a family's folder exports. It loads after the first picture. */
export type FamilySteps = {
  readonly tracers?: Tracers;
  /**
   * Short sentences by a note's key or by `KEY_FORM`. Notes that share an entry count as one kind. `lost_PROTOCOL` says
   * what a lost message means to that protocol, whatever its settings.
   */
  readonly sentences?: { readonly [note: string]: StepWording };
  /** What the stage writes at a step's node, by a note's key or by `KEY_FORM`. */
  readonly labels?: StepLabels;
  /** By the id of a built-in scenario. */
  readonly named?: { readonly [scenario: string]: NamedSteps & { readonly answerAt?: AnswerMoment } };
};

export function say(en: string, zh: string, whyEn?: string, whyZh?: string): StepWording {
  return { says: { en, zh }, ...(whyEn && whyZh && { why: { en: whyEn, zh: whyZh } }) };
}
